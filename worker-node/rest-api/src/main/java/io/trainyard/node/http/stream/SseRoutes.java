package io.trainyard.node.http.stream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.service.EventStreams;
import io.trainyard.node.service.EventStreams.Subscription;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The route GET /logs/stream. An invalid request receives an error before the stream starts. Then
 * log lines, metrics and states follow until either side ends the stream. Event loop only.
 */
public final class SseRoutes {
  private static final String LAST_EVENT_ID = "Last-Event-ID";
  private static final String PRINTABLE_ID = "[\\x21-\\x7e]{1,300}";

  private final EventStreams streams;
  private final RequestExecutor executor;
  private final HttpLimits limits;
  private final int maxStreams;
  private final Optional<Handler<RoutingContext>> master;
  private final AtomicInteger open;
  private final Counter missed;

  /**
   * @param master forwards requests for runs that this node does not know; empty on a master
   */
  public SseRoutes(
      EventStreams streams,
      RequestExecutor executor,
      HttpLimits limits,
      int maxStreams,
      Optional<Handler<RoutingContext>> master,
      MeterRegistry registry) {
    this.streams = streams;
    this.executor = executor;
    this.limits = limits;
    this.maxStreams = maxStreams;
    this.master = master;
    this.open = registry.gauge(MetricNames.HTTP_STREAMS, new AtomicInteger());
    this.missed = registry.counter(MetricNames.HTTP_STREAM_EVENTS_MISSED);
  }

  public void addTo(RouteHandlers handlers) {
    handlers.onEventLoop(Route.LOG_STREAM, this::stream);
  }

  private void stream(RoutingContext routing) {
    QueryParameterCheck.check(Route.LOG_STREAM, routing.queryParams());
    String run = notBlank(routing.queryParams().get("run")).orElse(null);
    String lastEventId = lastEventId(routing);
    // The id names the run as the client does.
    if (SseFormat.endId(run == null ? null : routing.request().getParam("run"))
        .equals(lastEventId)) {
      // EventSource reconnects after any status except this one and errors.
      RouteHandlers.send(routing, RouteResponse.noContent());
      return;
    }
    reserveStream();
    Context context = routing.vertx().getOrCreateContext();
    SseConnection client = new SseConnection(routing.vertx(), context, routing.request(), limits);
    Future<Subscription> subscribed =
        executor.execute(context, () -> streams.subscribe(run, lastEventId, client));
    routing.addEndHandler(end -> {
      open.decrementAndGet();
      missed.increment((double) client.missed());
      client.release();
      // If the client has left early, this closes the subscription as soon as it exists.
      subscribed.onSuccess(Subscription::close);
    });
    subscribed
        .onSuccess(subscription -> client.open())
        .onFailure(failure -> fail(routing, failure));
  }

  private void fail(RoutingContext routing, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    boolean unknown =
        cause instanceof TrainyardException refused && refused.code() == ErrorCode.RUN_NOT_FOUND;
    if (unknown && master.isPresent()) {
      master.get().handle(routing);
    } else {
      routing.fail(failure);
    }
  }

  private void reserveStream() {
    if (open.get() >= maxStreams) {
      throw new TrainyardException(
          ErrorCode.TOO_MANY_STREAMS,
          "This node supports " + maxStreams + " open streams; close one or use another node.");
    }
    open.incrementAndGet();
  }

  private static @Nullable String lastEventId(RoutingContext routing) {
    Optional<String> id =
        notBlank(routing.request().getHeader(LAST_EVENT_ID))
            .or(() -> notBlank(routing.queryParams().get("lastEventId")));
    if (id.isPresent() && !id.get().matches(PRINTABLE_ID)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_EVENT_ID, LAST_EVENT_ID, "This is not an event id of this stream.");
    }
    return id.orElse(null);
  }

  private static Optional<String> notBlank(@Nullable String text) {
    return Optional.ofNullable(text).filter(value -> !value.isBlank());
  }
}
