package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.Threshold;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.ResponseOptions;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.ClusterImportExport;
import io.trainyard.node.service.ExportRequest;
import io.trainyard.node.service.Models;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;

/**
 * Routes for trained models, their files, and exports.
 *
 * @param version version of the program, which determines the ONNX files
 */
public record ModelRoutes(
    Models models,
    ClusterImportExport transfers,
    RequestExecutors executors,
    HttpLimits limits,
    String version) {

  private static final int MAX_MODELS = 500;
  private static final int ID_LENGTH_IN_FILE_NAME = 12;

  public void addTo(RouteHandlers handlers) {
    RequestExecutor calls = executors.shortCalls();
    handlers
        .onExecutor(Route.MODELS, calls, this::list)
        .onExecutor(Route.MODEL, calls, request -> models.find(request.pathParameter("model")))
        .withoutContent(
            Route.MODEL_REMOVE, calls, request -> models.remove(request.pathParameter("model")))
        .onExecutor(Route.MODEL_LABEL, calls, this::label)
        .onExecutor(Route.MODEL_UNLABEL, calls, this::unlabel)
        .onExecutor(Route.MODEL_THRESHOLD, calls, this::setThreshold)
        .onEventLoop(Route.MODEL_CONTENT, this::content)
        .onEventLoop(Route.MODEL_ONNX, this::onnx)
        .onEventLoop(Route.EXPORT, this::export);
  }

  private ModelList list(RouteRequest request) {
    int limit =
        request.queryParameter("limit").isEmpty()
            ? Integer.MAX_VALUE
            : request.intParameter("limit", MAX_MODELS, 1, MAX_MODELS);
    int offset = request.intParameter("offset", 0, 0, Integer.MAX_VALUE);
    if (request.submittedBy() == null) {
      return models.list(limit, offset);
    }
    List<ModelView> found =
        request.submitted(models.list(Integer.MAX_VALUE, 0).models(), ModelView::submittedBy);
    return new ModelList(found.stream().skip(offset).limit(limit).toList(), found.size());
  }

  private ModelView label(RouteRequest request) {
    return models.label(request.pathParameter("model"), request.pathParameter("label"));
  }

  private ModelView unlabel(RouteRequest request) {
    return models.unlabel(request.pathParameter("model"), request.pathParameter("label"));
  }

  private ModelView setThreshold(RouteRequest request) {
    return models.setThreshold(request.pathParameter("model"), request.json(Threshold.class));
  }

  private void content(RoutingContext routing) {
    String reference = routing.pathParam("model");
    boolean withEncoder = QueryParameterCheck.isOn(routing, "withEncoder");
    boolean withoutItems = QueryParameterCheck.isOn(routing, "withoutItems");
    ResponseOptions options = ResponseOptions.of(routing);
    ResponseOutputStream.stream(
        routing,
        executors.transfers(),
        limits,
        (out, response) -> {
          ModelView model = models.find(reference);
          out.beforeFirstByte(() -> zipHeaders(response, name(model)).setChunked(true));
          if ((withEncoder && models.writeWithEncoder(model.id(), out))
              || (withoutItems && models.writeWithoutItems(model.id(), out))) {
            return true;
          }
          // The id is the hash of the file.
          String tag = "\"" + model.id() + "\"";
          if (options.knows(tag)) {
            response.putHeader("ETag", tag);
            return false;
          }
          out.beforeFirstByte(() ->
              zipHeaders(response, name(model))
                  .putHeader("ETag", tag)
                  .putHeader("Content-Length", Long.toString(model.bytes())));
          models.copyTo(model.id(), out);
          return true;
        });
  }

  /** The file is created while it is sent. */
  private void onnx(RoutingContext routing) {
    String reference = routing.pathParam("model");
    ResponseOptions options = ResponseOptions.of(routing);
    ResponseOutputStream.stream(
        routing,
        executors.transfers(),
        limits,
        (out, response) -> {
          ModelView model = models.find(reference);
          // The same program always makes the same file from a model and its threshold.
          // Cached files with the tag "onnx" have a real text as their example.
          String threshold = model.threshold() == null ? "" : "-" + model.threshold();
          String tag = "\"" + model.id() + threshold + "-onnx2-" + version + "\"";
          if (options.knows(tag)) {
            response.putHeader("ETag", tag);
            return false;
          }
          out.beforeFirstByte(() ->
              zipHeaders(response, name(model) + "-onnx").putHeader("ETag", tag).setChunked(true));
          // Runs that share a file can have different thresholds.
          models.writeOnnx(model.runId(), out);
          return true;
        });
  }

  private static HttpServerResponse zipHeaders(HttpServerResponse response, String name) {
    return response
        .putHeader("Content-Type", "application/zip")
        .putHeader("Content-Disposition", "attachment; filename=\"" + name + ".zip\"");
  }

  private static String name(ModelView model) {
    String id = model.id().replaceAll("[^A-Za-z0-9]", "");
    String shown = id.substring(0, Math.min(ID_LENGTH_IN_FILE_NAME, id.length()));
    return model.model().name().toLowerCase(Locale.ROOT) + "-" + shown;
  }

  /** The file is created while it is sent. */
  private void export(RoutingContext routing) {
    QueryParameterCheck.check(Route.EXPORT, routing.queryParams());
    ExportRequest request =
        new ExportRequest(
            routing.queryParam("run"),
            routing.queryParam("model"),
            routing.queryParam("dataset"),
            QueryParameterCheck.isOn(routing, "withDatasets"),
            QueryParameterCheck.isOn(routing, "withIds"));
    ResponseOutputStream.stream(
        routing,
        executors.transfers(),
        limits,
        (out, response) -> {
          out.beforeFirstByte(() -> zipHeaders(response, "trainyard-export").setChunked(true));
          transfers.exportTo(request, out);
          return true;
        });
  }
}
