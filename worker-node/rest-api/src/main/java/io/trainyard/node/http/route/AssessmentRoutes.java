package io.trainyard.node.http.route;

import static io.trainyard.node.http.route.SingleItemPredictRoutes.PICTURES;
import static io.trainyard.node.http.route.SingleItemPredictRoutes.item;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.SimilarPictures;
import io.trainyard.node.http.RequestBodyReader.AcceptedFiles;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.report.Reports;
import io.trainyard.node.service.Assessments;
import io.trainyard.node.service.Predictor;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** The routes that explain a model: its mistakes, its report, and what its layers compute. */
public record AssessmentRoutes(Assessments assessments, Predictor predictor, Reports reports) {
  /** A large model file and several chunks may have to be read. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** An encoder predicts for dozens of copies of the item, while runs may train beside it. */
  private static final Duration EXPLANATION_TIMEOUT = Duration.ofMinutes(2);

  private static final AcceptedFiles SOUNDS =
      new AcceptedFiles(Set.of("application/octet-stream"), PictureUse.MAX_FILE_BYTES);

  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    // An answer can have megabytes of pictures, so this executor makes one at a time.
    RequestExecutor single = executors.predictions();
    RequestExecutor explanations = executors.explanations();
    handlers
        .onExecutor(Route.MODEL_ASSESSMENT, single, TIMEOUT, this::assessment)
        .onExecutor(
            Route.MODEL_IMPROVEMENT,
            single,
            TIMEOUT,
            request ->
                assessments.improvement(
                    model(request), request.queryParameter("since").orElse(null)))
        .onExecutor(
            Route.RUN_CHANGES,
            single,
            TIMEOUT,
            request -> assessments.changes(request.pathParameter("run")))
        .onExecutor(Route.RUN_REPORT, single, TIMEOUT, this::report)
        .onExecutorWithFile(
            Route.MODEL_SIMILAR, executors::forLargeItem, PICTURES, TIMEOUT, this::similar)
        .onExecutorWithFile(
            Route.MODEL_CLIP,
            request -> single,
            SOUNDS,
            TIMEOUT,
            request -> predictor.clip(model(request), request.bytes()))
        .onExecutorWithFile(
            Route.MODEL_EXPLANATION,
            request -> explanations,
            PICTURES,
            EXPLANATION_TIMEOUT,
            this::explain)
        .onExecutorWithFile(
            Route.MODEL_ACTIVATIONS,
            request -> explanations,
            PICTURES,
            TIMEOUT,
            request -> predictor.activations(model(request), item(request)))
        .onExecutor(
            Route.MODEL_FILTERS,
            explanations,
            TIMEOUT,
            request -> predictor.filters(model(request)));
  }

  private static String model(RouteRequest request) {
    return request.pathParameter("model");
  }

  private Explanation explain(RouteRequest request) throws IOException {
    return predictor.explain(
        model(request),
        item(request),
        request.queryParameter("label").orElse(null),
        request.intParameter("step", Integer.MAX_VALUE, 1, Integer.MAX_VALUE));
  }

  private SimilarPictures similar(RouteRequest request) {
    return assessments.withPictures(predictor.nearest(model(request), item(request)));
  }

  private Assessment assessment(RouteRequest request) throws IOException {
    return assessments.assessment(
        model(request),
        request.intParameter("limit", Assessment.DEFAULT_ITEMS, 0, Assessment.MAX_ITEMS),
        request.intParameter("offset", 0, 0, Integer.MAX_VALUE));
  }

  /** Sends an attachment, so that a browser does not show users' texts as a page of this node. */
  private RouteResponse report(RouteRequest request) throws IOException {
    String run = request.pathParameter("run");
    return RouteResponse.attachment(
        "report-" + run.replaceAll("[^\\w-]", "_") + ".html",
        new RouteResponse.Text(
            "text/html; charset=utf-8", reports.of(run, request.booleanParameter("withIds"))));
  }
}
