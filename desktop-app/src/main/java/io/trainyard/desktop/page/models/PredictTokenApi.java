package io.trainyard.desktop.page.models;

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

/** The calls for predict tokens. They block: use them in background tasks only. */
interface PredictTokenApi {
  List<TokenView> list();

  NewToken create(TokenRequest request);

  void revoke(String id);

  /** Where a program sends one item or many for this model or label. */
  URI address(String model, boolean many);

  /** What the model of a run takes. */
  ModelItems items(String runId);

  /** Calls the connected cluster. */
  static PredictTokenApi of(Supplier<TrainyardClient> client) {
    return new PredictTokenApi() {
      @Override
      public List<TokenView> list() {
        return client.get().tokens().list().tokens();
      }

      @Override
      public NewToken create(TokenRequest request) {
        return client.get().tokens().create(request);
      }

      @Override
      public void revoke(String id) {
        client.get().tokens().revoke(id);
      }

      @Override
      public URI address(String model, boolean many) {
        Route route = many ? Route.MODEL_PREDICTIONS : Route.MODEL_PREDICT;
        return client.get().master().resolve(route.with(model));
      }

      @Override
      public ModelItems items(String runId) {
        return KindViews.itemsOf(client.get().models().inputs(runId).anyPreparation());
      }
    };
  }
}
