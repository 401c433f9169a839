package io.trainyard.desktop.shared.model;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.all.KindViews;
import java.net.URI;
import java.util.List;

/** The calls for predict tokens, which block. Tests override them. */
class PredictTokenApi {
  private final ClusterConnection connection;

  PredictTokenApi(ClusterConnection connection) {
    this.connection = connection;
  }

  List<TokenView> list() {
    return connection.client().tokens().list().tokens();
  }

  NewToken create(TokenRequest request) {
    return connection.client().tokens().create(request);
  }

  void revoke(String id) {
    connection.client().tokens().revoke(id);
  }

  /** Where a program sends one item or many for this model or label. */
  URI address(String model, boolean many) {
    Route route = many ? Route.MODEL_PREDICTIONS : Route.MODEL_PREDICT;
    return connection.client().master().resolve(route.with(model));
  }

  /** What the model of a run takes. */
  ModelItems items(String runId) {
    return KindViews.itemsOf(connection.client().models().inputs(runId).preparation());
  }
}
