package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.report.Reports;
import java.io.IOException;
import java.time.Duration;

/** The route for the report of a run. */
public record ReportRoute(Reports reports) {
  /** A large model file and several chunks may have to be read. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A report can have megabytes of pictures, so the executor should make one at a time. */
  public void addTo(RouteHandlers handlers, RequestExecutor executor) {
    handlers.onExecutor(Route.RUN_REPORT, executor, TIMEOUT, this::report);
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
