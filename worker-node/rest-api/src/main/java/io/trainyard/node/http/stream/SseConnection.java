package io.trainyard.node.http.stream;

import io.trainyard.contract.codec.Json;
import io.trainyard.node.http.ConnectionAbort;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.service.EventStreams;
import io.trainyard.node.service.ServerSentEvent;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The connection of one event stream client. The stream's thread only adds events to the queue;
 * everything else runs on the connection's context. A client that stops reading is disconnected
 * after a time limit.
 */
final class SseConnection implements EventStreams.Subscriber {
  private static final Duration RECONNECT_DELAY = Duration.ofSeconds(2);
  private static final int BATCH_CHARS = 32 * 1024;

  private final Vertx vertx;
  private final Context context;
  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final HttpLimits limits;
  private final ClientEventQueue queue;
  private final AtomicBoolean drainPending = new AtomicBoolean();

  private boolean open;
  private boolean ended;
  private long heartbeatTimer = -1;
  private long stallTimer = -1;

  SseConnection(Vertx vertx, Context context, HttpServerRequest request, HttpLimits limits) {
    this.vertx = vertx;
    this.context = context;
    this.request = request;
    this.response = request.response();
    this.limits = limits;
    this.queue = new ClientEventQueue(limits.streamQueueCapacity());
  }

  @Override
  public void onEvent(ServerSentEvent event) {
    queue.add(event);
    scheduleDrain();
  }

  @Override
  public boolean isReady() {
    return queue.hasRoom();
  }

  @Override
  public void onInterrupted(String why) {
    queue.disconnect(why);
    scheduleDrain();
  }

  @Override
  public void onCompleted(String why) {
    queue.end(why);
    scheduleDrain();
  }

  /** Sends the headers and the queued events, unless the client has left. Runs on the context. */
  void open() {
    if (ended) {
      return;
    }
    open = true;
    response
        .setChunked(true)
        .putHeader("Content-Type", "text/event-stream")
        .putHeader("Cache-Control", "no-store")
        .putHeader("X-Accel-Buffering", "no");
    if (request.method().equals(HttpMethod.HEAD)) {
      response.end();
      return;
    }
    response.drainHandler(ready -> clientCaughtUp());
    response.write(SseFormat.retry(RECONNECT_DELAY));
    heartbeatTimer =
        vertx.setPeriodic(limits.heartbeatInterval().toMillis(), id -> sendHeartbeat());
    drain();
  }

  /** Stops the timers after a disconnection. Runs on the context; may be called twice. */
  void release() {
    ended = true;
    vertx.cancelTimer(heartbeatTimer);
    vertx.cancelTimer(stallTimer);
  }

  long missed() {
    return queue.totalMissed();
  }

  /** The client is reading, so it has not stalled, no matter how many events are queued. */
  private void clientCaughtUp() {
    cancelStallTimer();
    drain();
  }

  private void scheduleDrain() {
    if (drainPending.compareAndSet(false, true)) {
      context.runOnContext(now -> drain());
    }
  }

  private void drain() {
    drainPending.set(false);
    if (!open || ended) {
      return;
    }
    StringBuilder batch = new StringBuilder();
    while (!ended && !response.writeQueueFull()) {
      ClientEventQueue.Next next = queue.poll();
      if (next != null) {
        append(next, batch);
      }
      if (batch.length() > 0 && (next == null || ended || batch.length() >= BATCH_CHARS)) {
        response.write(batch.toString());
        batch.setLength(0);
      }
      if (next == null) {
        break;
      }
    }
    watchForStall();
    if (ended) {
      response.end();
    }
  }

  private void append(ClientEventQueue.Next next, StringBuilder batch) {
    switch (next) {
      case ClientEventQueue.Next.Event event -> batch.append(SseFormat.event(event.event()));
      case ClientEventQueue.Next.Gap gap -> batch.append(SseFormat.gap(gap.missed()));
      case ClientEventQueue.Next.End end -> {
        batch.append(SseFormat.end(request.getParam("run"), Json.text(Map.of("why", end.why()))));
        ended = true;
      }
      default -> ended = true;
    }
  }

  private void sendHeartbeat() {
    if (!response.writeQueueFull()) {
      response.write(SseFormat.HEARTBEAT);
    }
    watchForStall();
  }

  private void watchForStall() {
    if (!response.writeQueueFull()) {
      cancelStallTimer();
    } else if (stallTimer < 0) {
      stallTimer =
          vertx.setTimer(
              limits.stallTimeout().toMillis(), id -> ConnectionAbort.abort(request.connection()));
    }
  }

  private void cancelStallTimer() {
    vertx.cancelTimer(stallTimer);
    stallTimer = -1;
  }
}
