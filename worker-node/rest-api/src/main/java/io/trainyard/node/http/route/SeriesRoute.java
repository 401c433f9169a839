package io.trainyard.node.http.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.ResponseOptions;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.Runs;
import io.trainyard.node.service.Series;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The route for one metric of several runs. CSV is written while it is sent. */
public record SeriesRoute(Series series, Runs runs, RequestExecutor executor, HttpLimits limits) {
  private static final int DEFAULT_POINTS = 1_000;

  public void addTo(RouteHandlers handlers) {
    handlers.onEventLoop(Route.SERIES, this::send);
  }

  private void send(RoutingContext routing) {
    RouteRequest request = RouteRequest.of(Route.SERIES, routing, new byte[0]);
    ResponseOptions options = request.options();
    String type = options.csv() ? ResponseOptions.CSV_TYPE : "application/json";
    ResponseOutputStream.stream(
        routing,
        executor,
        limits,
        (out, response) -> {
          out.beforeFirstByte(() -> response.setChunked(true).putHeader("Content-Type", type));
          if (options.csv()) {
            writeCsv(query(request), out);
          } else {
            SeriesPage page = series.read(query(request));
            byte[] json =
                request.booleanParameter("packed") ? Json.compact(page) : Json.bytes(page);
            out.write(options.pretty() ? Json.pretty(page).getBytes(UTF_8) : json);
          }
          return true;
        });
  }

  private SeriesQuery query(RouteRequest request) {
    return new SeriesQuery(
        request.queryParameters("run").stream().map(runs::idOf).toList(),
        request.queryParameter("name").orElse(""),
        request.queryParameter("x").orElse(SeriesQuery.STEP),
        number(request, "from"),
        number(request, "to"),
        request.intParameter(
            "points", DEFAULT_POINTS, SeriesQuery.MIN_POINTS, SeriesQuery.MAX_POINTS));
  }

  private static @Nullable Double number(RouteRequest request, String name) {
    try {
      return request.queryParameter(name).map(Double::valueOf).orElse(null);
    } catch (NumberFormatException e) {
      // The query refuses this, and names the parameter.
      return Double.NaN;
    }
  }

  private void writeCsv(SeriesQuery query, OutputStream out) throws IOException {
    Map<String, RunView> named = new HashMap<>();
    query.runIds().forEach(id -> named.put(id, runs.find(id)));
    CsvColumns<Series.Value> columns =
        new CsvColumns<Series.Value>()
            .add("run", Series.Value::runId)
            .add("name", value -> Objects.requireNonNull(named.get(value.runId())).name())
            .add("step", Series.Value::step)
            .add("time", Series.Value::seconds)
            .add("value", Series.Value::value);
    query.xMetric().ifPresent(_ -> columns.add("x", Series.Value::x));
    Writer csv = new OutputStreamWriter(out, UTF_8);
    csv.write(columns.header());
    series.forEachValue(
        query,
        value -> {
          try {
            csv.write(columns.line(value));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    csv.flush();
  }
}
