package io.trainyard.node.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.node.metrics.MetricNames;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the time and number of open connections. A connection is closed if it does not send a
 * complete request header in time. If there are too many connections, the one that has been idle
 * longest is closed. Event loop only.
 */
public final class ConnectionLimiter {
  private static final String LIMITER = "connection limiter";

  private final Vertx vertx;
  private final HttpLimits limits;
  private final AtomicInteger open;

  /** Idle connections with their timeout timers, the longest idle first. */
  private final Map<HttpConnection, Long> idle = new LinkedHashMap<>();

  private final Map<HttpConnection, Integer> active = new HashMap<>();

  ConnectionLimiter(Vertx vertx, HttpLimits limits, MeterRegistry registry) {
    this.vertx = vertx;
    this.limits = limits;
    this.open = registry.gauge(MetricNames.HTTP_CONNECTIONS, new AtomicInteger());
  }

  void connectionOpened(HttpConnection connection) {
    open.incrementAndGet();
    connection.closeHandler(closed -> connectionClosed(connection));
    awaitRequest(connection, limits.headersTimeout());
    if (idle.size() + active.size() > limits.maxConnections()) {
      closeLongestIdle();
    }
  }

  /** Marks the connection as active. Must be one of the first handlers of each request. */
  void requestStarted(RoutingContext context) {
    HttpConnection connection = context.request().connection();
    Long timer = idle.remove(connection);
    if (timer != null) {
      vertx.cancelTimer(timer);
    }
    active.merge(connection, 1, Integer::sum);
    context.addEndHandler(end -> requestEnded(connection));
    context.put(LIMITER, this).next();
  }

  /** Forgets a connection that no longer speaks HTTP, and so may be silent for long. */
  public static void exempt(RoutingContext context) {
    HttpConnection connection = context.request().connection();
    context.<ConnectionLimiter>get(LIMITER).connectionClosed(connection);
    connection.closeHandler(_ -> {});
  }

  private void requestEnded(HttpConnection connection) {
    if (!active.containsKey(connection)) {
      return;
    }
    Integer left =
        active.computeIfPresent(connection, (key, count) -> count > 1 ? count - 1 : null);
    if (left == null && !idle.containsKey(connection)) {
      awaitRequest(connection, limits.keepAliveTimeout());
    }
  }

  private void awaitRequest(HttpConnection connection, Duration time) {
    idle.put(connection, vertx.setTimer(time.toMillis(), id -> ConnectionAbort.abort(connection)));
  }

  private void closeLongestIdle() {
    Iterator<HttpConnection> longest = idle.keySet().iterator();
    if (longest.hasNext()) {
      ConnectionAbort.abort(longest.next());
    }
  }

  private void connectionClosed(HttpConnection connection) {
    open.decrementAndGet();
    active.remove(connection);
    Long timer = idle.remove(connection);
    if (timer != null) {
      vertx.cancelTimer(timer);
    }
  }
}
