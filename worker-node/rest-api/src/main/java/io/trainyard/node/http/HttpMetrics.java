package io.trainyard.node.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.UserAgents;
import io.trainyard.node.metrics.MetricNames;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Measures request durations by path template, so that clients cannot create time series. */
public record HttpMetrics(MeterRegistry registry) {
  private static final String ROUTE = "trainyard.route";
  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS");

  /** Starts the measurement. Must be the first handler of each request. */
  void startTiming(RoutingContext context) {
    long started = System.nanoTime();
    context.addEndHandler(end -> record(context, end.succeeded(), System.nanoTime() - started));
    context.next();
  }

  public static void setRoute(RoutingContext context, Route route) {
    context.put(ROUTE, route);
  }

  private void record(RoutingContext context, boolean sent, long nanos) {
    @Nullable Route route = context.get(ROUTE);
    if (route == Route.LOG_STREAM) {
      // A stream stays open as long as its client reads, so its duration says nothing.
      return;
    }
    String method = context.request().method().name();
    Timer.builder(MetricNames.HTTP_REQUESTS)
        .tag("route", route == null ? "none" : route.path())
        .tag("method", METHODS.contains(method) ? method : "other")
        .tag("status", sent ? Integer.toString(context.response().getStatusCode()) : "cut")
        .register(registry)
        .record(nanos, TimeUnit.NANOSECONDS);
    boolean predicts = route == Route.MODEL_PREDICT || route == Route.MODEL_PREDICTIONS;
    if (predicts && sent && context.response().getStatusCode() == 200) {
      countPrediction(context.request().getHeader("User-Agent"));
    }
  }

  /** Counts by client, because a closing window leaves the master running if others use it. */
  private void countPrediction(@Nullable String userAgent) {
    String client = UserAgents.DESKTOP.equals(userAgent) ? "desktop" : "other";
    registry.counter(MetricNames.HTTP_PREDICTIONS, "client", client).increment();
  }
}
