package io.trainyard.client.stream;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.client.http.Refusal;
import io.trainyard.client.http.Timer;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An event stream that reconnects automatically and resumes after the last event it received. The
 * delay before reconnecting grows with each failure in a row. It ends with an {@code end} event, a
 * permanent error or {@link #close}. Each stream has its own daemon thread.
 */
public final class EventStream implements AutoCloseable {
  private static final int MAX_PROBLEM_BYTES = 64 * 1024;

  private final Calls calls;
  private final @Nullable String runId;
  private final StreamListener listener;
  private final ReconnectTiming timing;
  private final Timer stallTimer;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  // Used only by the stream's thread.
  private String lastEventId;
  private Duration firstDelay;
  private int failures;
  private boolean ended;

  private EventStream(
      Calls calls,
      @Nullable String runId,
      StreamListener listener,
      String lastEventId,
      ReconnectTiming timing,
      Timer stallTimer) {
    this.calls = calls;
    this.lastEventId = lastEventId;
    this.runId = runId;
    this.listener = listener;
    this.timing = timing;
    this.stallTimer = stallTimer;
    this.firstDelay = timing.firstDelay();
    this.thread = new Thread(this::run, "event-stream-" + (runId == null ? "cluster" : runId));
    thread.setDaemon(true);
  }

  public static EventStream open(Calls calls, @Nullable String runId, StreamListener listener) {
    return open(calls, runId, listener, ReconnectTiming.DEFAULTS, Timer.ofThisMachine());
  }

  /** Opens a stream that continues after this event. */
  public static EventStream openAfter(
      String lastEventId, Calls calls, String runId, StreamListener listener) {
    return new EventStream(
            calls, runId, listener, lastEventId, ReconnectTiming.DEFAULTS, Timer.ofThisMachine())
        .start();
  }

  /** Opens a stream with its own timer for detecting stalled connections. */
  static EventStream open(
      Calls calls,
      @Nullable String runId,
      StreamListener listener,
      ReconnectTiming timing,
      Timer stallTimer) {
    return new EventStream(calls, runId, listener, "", timing, stallTimer).start();
  }

  private EventStream start() {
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
  private String connectOnce() throws InterruptedException {
    try {
      HttpResponse<BlockingBodySubscriber> answer =
          calls.exchange(call(), info -> new BlockingBodySubscriber(stallTimer));
      try (BlockingBodySubscriber feed = answer.body()) {
        if (answer.statusCode() == 200) {
          listener.on(new StreamEvent.Connected());
          read(feed);
          return "the server ended it";
        }
        throw Refusal.of(call(), answer, readFully(feed));
      }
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

  private void read(BlockingBodySubscriber feed) throws IOException, InterruptedException {
    SseParser parser = new SseParser(lastEventId);
    List<ByteBuffer> buffers = feed.next(timing.stallTimeout());
    while (!buffers.isEmpty() && !isOver()) {
      for (ByteBuffer buffer : buffers) {
        parser.feed(buffer, this::deliver);
        lastEventId = parser.lastEventId();
        firstDelay = parser.retry().orElse(firstDelay);
      }
      buffers = isOver() ? List.of() : feed.next(timing.stallTimeout());
    }
  }

  private void deliver(SseEvent event) {
    if (isOver()) {
      return;
    }
    failures = 0;
    StreamEvent meant = StreamEventReader.read(event);
    ended = meant instanceof StreamEvent.End;
    listener.on(meant);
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
    Duration delay = timing.retryDelay(firstDelay, failures);
    listener.on(new StreamEvent.Disconnected(why, delay));
    boolean closedMeanwhile = closed.await(delay.toNanos(), TimeUnit.NANOSECONDS);
    ended |= closedMeanwhile;
  }

  private byte[] readFully(BlockingBodySubscriber feed) throws IOException, InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    List<ByteBuffer> buffers = feed.next(timing.stallTimeout());
    while (!buffers.isEmpty() && bytes.size() < MAX_PROBLEM_BYTES) {
      for (ByteBuffer buffer : buffers) {
        byte[] piece = new byte[buffer.remaining()];
        buffer.get(piece);
        bytes.writeBytes(piece);
      }
      buffers = feed.next(timing.stallTimeout());
    }
    return bytes.toByteArray();
  }
}
