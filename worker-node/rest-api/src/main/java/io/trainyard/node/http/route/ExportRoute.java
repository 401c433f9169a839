package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.service.ClusterImportExport;
import io.trainyard.node.service.ExportRequest;
import io.vertx.ext.web.RoutingContext;

/** The route that exports data. The file is created while it is sent. */
public record ExportRoute(
    ClusterImportExport transfers, RequestExecutor executor, HttpLimits limits) {

  public void addTo(RouteHandlers handlers) {
    handlers.onEventLoop(Route.EXPORT, this::export);
  }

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
        executor,
        limits,
        (out, response) -> {
          out.beforeFirstByte(
              () -> ModelRoutes.zipHeaders(response, "trainyard-export").setChunked(true));
          transfers.exportTo(request, out);
          return true;
        });
  }
}
