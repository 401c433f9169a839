package io.trainyard.desktop.shared.model;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.all.KindViews;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;

/** The calls for predict tokens, which block. Tests override them. */
class PredictTokenApi {
  private final Supplier<TrainyardClient> client;

  PredictTokenApi(Supplier<TrainyardClient> client) {
    this.client = client;
  }

  List<TokenView> list() {
    return client.get().tokens().list().tokens();
  }

  NewToken create(TokenRequest request) {
    return client.get().tokens().create(request);
  }

  void revoke(String id) {
    client.get().tokens().revoke(id);
  }

  /** Where a program sends one item or many for this model or label. */
  URI address(String model, boolean many) {
    Route route = many ? Route.MODEL_PREDICTIONS : Route.MODEL_PREDICT;
    return client.get().master().resolve(route.with(model));
  }

  /** What the model of a run takes. */
  ModelItems items(String runId) {
    return KindViews.itemsOf(client.get().models().inputs(runId).anyPreparation());
  }
}
