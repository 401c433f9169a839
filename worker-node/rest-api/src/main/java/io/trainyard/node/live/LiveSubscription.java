package io.trainyard.node.live;

import io.trainyard.node.service.EventStreams.Subscriber;
import io.trainyard.node.service.EventStreams.Subscription;
import io.trainyard.node.service.ServerSentEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's event stream: a short queue, filled by the broadcaster while the client keeps up and
 * with past events while it is behind, and emptied at the client's pace. A slow client falls behind
 * and gets its events from Kafka again, so that it loses nothing and uses limited memory.
 * Thread-safe.
 */
final class LiveSubscription implements Subscription {
  private static final Logger LOG = LoggerFactory.getLogger(LiveSubscription.class);
  private static final int EVENTS_PER_TURN = 256;
  private static final int MAX_QUEUED_CHARACTERS = 4_000_000;
  private static final long READY_POLL_MILLIS = 20;

  private enum Phase {
    BEHIND,
    LIVE,
    FINISHED,
    CLOSED
  }

  private final StreamScope scope;
  private final EventIdCodec idCodec;
  private final Subscriber subscriber;
  private final LiveStream liveStream;
  private final LiveStreamLimits limits;
  private final Deque<ServerSentEvent> queue = new ArrayDeque<>();
  private final StreamCursor cursor;
  private long characters;
  private Phase phase = Phase.BEHIND;
  private String endReason = "";
  private boolean canResume;
  private boolean deliveryScheduled;
  private boolean catchingUp;
  private boolean cursorValidated;

  // Used by the delivering thread only.
  private String lastDeliveredId;
  private @Nullable Long notReadySince;

  LiveSubscription(
      StreamScope scope,
      EventIdCodec idCodec,
      StreamCursor from,
      Subscriber subscriber,
      LiveStream liveStream,
      LiveStreamLimits limits) {
    this.scope = scope;
    this.idCodec = idCodec;
    this.cursor = from.copy();
    this.subscriber = subscriber;
    this.liveStream = liveStream;
    this.limits = limits;
    this.lastDeliveredId = idCodec.write(from);
  }

  StreamScope scope() {
    return scope;
  }

  /** Returns a copy of the position after the last queued event. */
  synchronized StreamCursor cursor() {
    return cursor.copy();
  }

  synchronized boolean isOpen() {
    return phase == Phase.BEHIND || phase == Phase.LIVE;
  }

  /** Queues the event; returns false if it cannot, and the subscription is behind from then on. */
  synchronized boolean offer(LiveEvent event) {
    if (!isOpen()) {
      return false;
    }
    boolean endsStream = scope.runId() != null && event.endsRun();
    if (endsStream
        || queue.size() >= limits.maxQueuedEvents()
        || characters > MAX_QUEUED_CHARACTERS) {
      fallBehind();
      return false;
    }
    enqueue(event);
    scheduleDelivery();
    return true;
  }

  synchronized void fallBehind() {
    if (phase == Phase.LIVE) {
      phase = Phase.BEHIND;
    }
    scheduleDelivery();
  }

  /** Switches to the broadcaster, which sends all events after this position. */
  synchronized boolean goLive(StreamCursor reached) {
    if (phase != Phase.BEHIND) {
      return false;
    }
    scope.sources().forEach(source -> cursor.advance(source, reached.at(source)));
    phase = Phase.LIVE;
    return true;
  }

  /**
   * Queues the past events that the scope shows; a partition also has those of other runs. Returns
   * false if the queue became too large, so that the rest must be read again.
   */
  synchronized boolean addPast(List<LiveEvent> events, StreamCursor after) {
    for (LiveEvent event : events) {
      if (event.source() != StreamSources.JOURNAL && characters > MAX_QUEUED_CHARACTERS) {
        return false;
      }
      if (scope.shows(event)) {
        enqueue(event);
      }
    }
    scope.sources().forEach(source -> cursor.set(source, after.at(source)));
    scheduleDelivery();
    return true;
  }

  /** Returns whether the cursor is known to lie within the records that Kafka has. */
  synchronized boolean isCursorValidated() {
    return cursorValidated;
  }

  synchronized void setCursorValidated(boolean now) {
    cursorValidated = now;
  }

  /** Continues at another position and reports why. */
  synchronized void skipTo(StreamCursor to, String eventName, String json) {
    scope.sources().forEach(source -> cursor.set(source, to.at(source)));
    liveStream.countDeclared(eventName);
    addEvent(eventName, json);
  }

  void reset(StreamCursor start, String why) {
    skipTo(start, LiveEventJson.RESET, LiveEventJson.reason(why));
  }

  /** Ends the stream after the queued events. */
  synchronized void finish(String why) {
    phase = Phase.FINISHED;
    endReason = why;
    scheduleDelivery();
  }

  /** Ends the stream at once and drops the queued events. */
  synchronized void fail(String why) {
    if (isOpen()) {
      queue.clear();
      phase = Phase.FINISHED;
      endReason = why;
      canResume = true;
      scheduleDelivery();
    }
  }

  private void enqueue(LiveEvent event) {
    cursor.set(event.source(), event.next());
    addEvent(event.name(), event.json().get());
  }

  private synchronized void addEvent(@Nullable String name, String json) {
    queue.addLast(new ServerSentEvent(idCodec.write(cursor), name, json));
    characters += json.length();
    scheduleDelivery();
  }

  synchronized void start() {
    scheduleDelivery();
  }

  /** Called after each batch of past events. */
  synchronized void caughtUp() {
    catchingUp = false;
    scheduleDelivery();
  }

  private synchronized void scheduleDelivery() {
    if (!deliveryScheduled && phase != Phase.CLOSED) {
      deliveryScheduled = true;
      liveStream.deliver(this::deliver, 0);
    }
  }

  private void deliver() {
    try {
      for (int i = 0; i < EVENTS_PER_TURN; i++) {
        ServerSentEvent next;
        boolean finished;
        // Both are read under one lock, or the end could drop events that are queued in between.
        synchronized (this) {
          next = nextEvent();
          finished = phase == Phase.FINISHED;
        }
        if (next == null) {
          if (finished) {
            endUnlessClosed();
          }
          return;
        }
        if (!subscriber.isReady()) {
          awaitClient();
          return;
        }
        notReadySince = null;
        removeFirst();
        subscriber.onEvent(next);
        lastDeliveredId = next.id();
      }
      liveStream.deliver(this::deliver, 0);
    } catch (RuntimeException e) {
      LOG.warn("A stream's client failed; closing its stream", e);
      close();
    }
  }

  /** Returns the next event. Without one, this delivery ends and the next step is scheduled. */
  private synchronized @Nullable ServerSentEvent nextEvent() {
    ServerSentEvent next = phase == Phase.CLOSED ? null : queue.peek();
    if (next != null) {
      return next;
    }
    // After the end of the stream, no more deliveries are scheduled.
    deliveryScheduled = phase == Phase.FINISHED;
    if (phase == Phase.BEHIND && !catchingUp) {
      catchingUp = true;
      liveStream.readPast(this);
    }
    return null;
  }

  private synchronized void removeFirst() {
    characters -= queue.remove().json().length();
  }

  private void endUnlessClosed() {
    String why;
    boolean resumable;
    synchronized (this) {
      if (phase != Phase.FINISHED) {
        return;
      }
      why = endReason;
      resumable = canResume;
    }
    close();
    if (resumable) {
      subscriber.onInterrupted(why);
    } else {
      subscriber.onCompleted(why);
    }
  }

  private void awaitClient() {
    long now = System.nanoTime();
    long since = notReadySince == null ? now : notReadySince;
    notReadySince = since;
    if (now - since < limits.stallTimeout().toNanos()) {
      liveStream.deliver(this::deliver, READY_POLL_MILLIS);
      return;
    }
    String why = "The client read nothing for " + limits.stallTimeout().toSeconds() + " s.";
    close();
    liveStream.countStalled();
    liveStream.countDeclared(LiveEventJson.GAP);
    subscriber.onEvent(
        new ServerSentEvent(lastDeliveredId, LiveEventJson.GAP, LiveEventJson.reason(why)));
    subscriber.onInterrupted(why);
  }

  @Override
  public void close() {
    synchronized (this) {
      if (phase == Phase.CLOSED) {
        return;
      }
      phase = Phase.CLOSED;
      queue.clear();
    }
    liveStream.remove(this);
  }
}
