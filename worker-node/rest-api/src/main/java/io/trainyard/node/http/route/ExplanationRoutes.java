package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.service.Predictor;
import java.time.Duration;

/** The routes that show where a model looks, and what its layers compute. */
public record ExplanationRoutes(Predictor predictor) {
  /** An encoder predicts for dozens of copies of the item, while runs may train beside it. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers.onExecutorWithFile(
        Route.MODEL_EXPLANATION,
        request -> executors.explanations(),
        SingleItemPredictRoutes.PICTURE_TYPES,
        PictureUse.MAX_FILE_BYTES,
        TIMEOUT,
        request ->
            predictor.explain(
                request.pathParameter("model"),
                SingleItemPredictRoutes.item(request),
                request.queryParameter("label").orElse(null),
                request.intParameter("step", Integer.MAX_VALUE, 1, Integer.MAX_VALUE)));
    handlers.onExecutorWithFile(
        Route.MODEL_ACTIVATIONS,
        request -> executors.explanations(),
        SingleItemPredictRoutes.PICTURE_TYPES,
        PictureUse.MAX_FILE_BYTES,
        SingleItemPredictRoutes.TIMEOUT,
        request ->
            predictor.activations(
                request.pathParameter("model"), SingleItemPredictRoutes.item(request)));
    handlers.onExecutor(
        Route.MODEL_FILTERS,
        executors.explanations(),
        SingleItemPredictRoutes.TIMEOUT,
        request -> predictor.filters(request.pathParameter("model")));
  }
}
