package io.trainyard.node.http.route;

import com.fasterxml.jackson.core.JsonGenerator;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.ResponseOptions;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.MetricSource;
import io.trainyard.node.service.Runs;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/**
 * The routes that show the metrics of a run and its network. Metrics are written while they are
 * sent.
 *
 * @param version version of the program, which determines the JSON and the selection of metrics
 */
public record RunMetricsRoute(
    Runs runs, RequestExecutor executor, HttpLimits limits, String version) {
  private static final String POINTS = "points";

  /** Without the dataset, a large model file may have to be read. */
  private static final Duration NETWORK_TIMEOUT = Duration.ofSeconds(30);

  public void addTo(RouteHandlers handlers) {
    handlers.onEventLoop(Route.RUN_METRICS, this::send);
    handlers.onExecutor(Route.RUN_SERIES, executor, this::series);
    handlers.onExecutor(
        Route.RUN_NETWORK,
        executor,
        NETWORK_TIMEOUT,
        request -> runs.network(runs.idOf(request.pathParameter("run"))));
  }

  private RunSeries series(RouteRequest request) {
    int most = SeriesSample.MAX_POINTS;
    return runs.series(
        runs.idOf(request.pathParameter("run")),
        request.intParameter("max", most, Runs.MIN_SAMPLED_POINTS, most));
  }

  private void send(RoutingContext routing) {
    RouteRequest request = RouteRequest.of(Route.RUN_METRICS, routing, new byte[0]);

    ResponseOptions options = request.options();
    ResponseOutputStream.stream(
        routing,
        executor,
        limits,
        (out, response) -> {
          MetricSource metrics = metrics(request);
          Optional<String> tag = tag(metrics, options);
          if (tag.filter(options::knows).isPresent()) {
            response.putHeader("ETag", tag.get());
            return false;
          }
          out.beforeFirstByte(() -> putHeaders(response, options, tag));
          OutputStream body = options.gzip() ? new GZIPOutputStream(out) : out;
          if (options.csv()) {
            MetricsCsv.write(metrics, body);
          } else {
            write(metrics, options.pretty(), body);
          }
          return true;
        });
  }

  /** Only the metrics of an ended run have a tag. */
  private Optional<String> tag(MetricSource metrics, ResponseOptions options) {
    return Optional.ofNullable(metrics.version())
        .map(content -> version + (options.csv() ? " csv " : " ") + content)
        .map(text -> ResponseOptions.weakTag(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static void putHeaders(
      HttpServerResponse response, ResponseOptions options, Optional<String> tag) {
    response
        .setChunked(true)
        .putHeader("Content-Type", options.csv() ? ResponseOptions.CSV_TYPE : "application/json");
    response.putHeader("Vary", "Accept-Encoding");
    if (options.gzip()) {
      response.putHeader("Content-Encoding", "gzip");
    }
    tag.ifPresent(known -> response.putHeader("ETag", known));
  }

  private MetricSource metrics(RouteRequest request) {
    String run = runs.idOf(request.pathParameter("run"));
    Integer attempt = ScriptRoutes.attempt(request);
    if (attempt != null && request.queryParameter(POINTS).isPresent()) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "attempt", "Give either attempt or points.");
    } else if (attempt != null) {
      return runs.metricsOfAttempt(run, attempt);
    }
    return request.queryParameter(POINTS).isEmpty()
        ? runs.metrics(run)
        : runs.metrics(
            run,
            request.intParameter(
                POINTS, Runs.MAX_SAMPLED_POINTS, Runs.MIN_SAMPLED_POINTS, Runs.MAX_SAMPLED_POINTS));
  }

  /** Writes the same JSON as that of a {@code MetricHistory}. */
  private static void write(MetricSource metrics, boolean pretty, OutputStream out)
      throws IOException {
    // The generator is not closed after a failure, because the JSON would then look complete.
    JsonGenerator json = Json.generator(out, pretty);
    json.writeStartObject();
    json.writeStringField("runId", metrics.runId());
    json.writeNumberField("partition", metrics.partition());
    json.writeArrayFieldStart("metrics");
    metrics.forEach(metric -> write(metric, json));
    json.writeEndArray();
    if (metrics.end() != null) {
      json.writeObjectField("end", metrics.end());
    }
    json.close();
  }

  private static void write(Metric metric, JsonGenerator json) {
    try {
      json.writePOJO(metric);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
