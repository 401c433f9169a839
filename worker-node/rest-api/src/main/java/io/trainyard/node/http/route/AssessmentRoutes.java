package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.SimilarPictures;
import io.trainyard.data.kind.Item;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.Assessments;
import io.trainyard.node.service.Predictor;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** The routes that explain a model. */
public record AssessmentRoutes(Assessments assessments, Predictor predictor) {

  /** A large model file and several chunks may have to be read. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** An answer can have megabytes of pictures, so the executor should make one at a time. */
  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers.onExecutor(Route.MODEL_ASSESSMENT, executors.predictions(), TIMEOUT, this::assessment);
    handlers.onExecutor(
        Route.MODEL_IMPROVEMENT,
        executors.predictions(),
        TIMEOUT,
        request ->
            assessments.improvement(
                request.pathParameter("model"), request.queryParameter("since").orElse(null)));
    handlers.onExecutor(
        Route.RUN_CHANGES,
        executors.predictions(),
        TIMEOUT,
        request -> assessments.changes(request.pathParameter("run")));
    handlers.onExecutorWithFile(
        Route.MODEL_SIMILAR,
        executors::forLargeItem,
        SingleItemPredictRoutes.PICTURE_TYPES,
        PictureUse.MAX_FILE_BYTES,
        TIMEOUT,
        this::similar);
    handlers.onExecutorWithFile(
        Route.MODEL_CLIP,
        request -> executors.predictions(),
        Set.of("application/octet-stream"),
        PictureUse.MAX_FILE_BYTES,
        TIMEOUT,
        request -> predictor.clip(request.pathParameter("model"), request.bytes()));
  }

  private SimilarPictures similar(RouteRequest request) {
    Item item = SingleItemPredictRoutes.item(request);
    return assessments.withPictures(predictor.nearest(request.pathParameter("model"), item));
  }

  private Assessment assessment(RouteRequest request) throws IOException {
    return assessments.assessment(
        request.pathParameter("model"),
        request.intParameter("limit", Assessment.DEFAULT_ITEMS, 0, Assessment.MAX_ITEMS),
        request.intParameter("offset", 0, 0, Integer.MAX_VALUE));
  }
}
