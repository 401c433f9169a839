package io.trainyard.client.stream;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * An event stream that reconnects automatically and resumes after the last event it received. The
 * delay before reconnecting grows with each failure in a row. It ends with an {@code end} event, a
 * permanent error or {@link #close}. Each stream has its own daemon thread.
 */
public final class EventStream implements AutoCloseable {

  private final Calls calls;
  private final @Nullable String runId;
  private final StreamListener listener;
  private final ReconnectTiming timing;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  // Used only by the stream's thread.
  private String lastEventId;
  private int failures;
  private boolean ended;

  EventStream(
      Calls calls,
      @Nullable String runId,
      StreamListener listener,
      String lastEventId,
      ReconnectTiming timing) {
    this.calls = calls;
    this.lastEventId = lastEventId;
    this.runId = runId;
    this.listener = listener;
    this.timing = timing;
    this.thread =
        DaemonThreads.unstarted("event-stream-" + (runId == null ? "cluster" : runId), this::run);
  }

  /**
   * Opens a stream.
   *
   * @param lastEventId the event after which it continues; empty for none
   */
  public static EventStream open(
      Calls calls, @Nullable String runId, StreamListener listener, String lastEventId) {
    return new EventStream(calls, runId, listener, lastEventId, ReconnectTiming.DEFAULTS).start();
  }

  EventStream start() {
    thread.start();
    return this;
  }

  /** Ends the stream. The listener may still finish handling an event. */
  @Override
  public void close() {
    closed.countDown();
    thread.interrupt();
  }

  /** Waits for the stream's end; returns false if it has not ended within the limit. */
  public boolean awaitEnd(Duration limit) throws InterruptedException {
    thread.join(limit.toMillis());
    return !thread.isAlive();
  }

  private void run() {
    try {
      while (!isOver()) {
        String why = connectOnce();
        if (!isOver()) {
          awaitRetry(why);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TrainyardException e) {
      if (closed.getCount() > 0) {
        listener.on(new StreamEvent.Refused(e));
      }
    }
  }

  private boolean isOver() {
    return ended || closed.getCount() == 0;
  }

  /** Connects and reads events until the connection ends; returns the reason why it ended. */
  private String connectOnce() {
    try (Response answer = calls.open(call())) {
      listener.on(new StreamEvent.Connected());
      new SseReader(this::deliver).read(answer, timing.stallTimeout());
      return "the server ended it";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    } catch (TrainyardException e) {
      return handleRefusal(e);
    }
  }

  private Call call() {
    Call call = Call.of(Route.LOG_STREAM).query("run", runId).header("Accept", "text/event-stream");
    return lastEventId.isEmpty() ? call : call.header("Last-Event-ID", lastEventId);
  }

  private boolean deliver(@Nullable String id, StreamEvent event) {
    if (!isOver()) {
      failures = 0;
      lastEventId = id == null ? lastEventId : id;
      ended = event instanceof StreamEvent.End;
      listener.on(event);
    }
    return !isOver();
  }

  /** Throws an error that reconnecting cannot solve; returns the reason of any other. */
  private String handleRefusal(TrainyardException refusal) {
    if (refusal.code() == ErrorCode.INVALID_EVENT_ID && !lastEventId.isEmpty()) {
      lastEventId = "";
      listener.on(new StreamEvent.Reset(refusal.problem().detail()));
      return refusal.problem().detail();
    }
    ErrorType type = refusal.code().type();
    if (type == ErrorType.USER || refusal.code() == ErrorCode.UPGRADE_NEEDED) {
      throw refusal;
    }
    return refusal.problem().detail();
  }

  private void awaitRetry(String why) throws InterruptedException {
    failures++;
    Duration delay = timing.retryDelay(failures);
    listener.on(new StreamEvent.Disconnected(why, delay));
    boolean closedMeanwhile = closed.await(delay.toNanos(), TimeUnit.NANOSECONDS);
    ended |= closedMeanwhile;
  }
}
