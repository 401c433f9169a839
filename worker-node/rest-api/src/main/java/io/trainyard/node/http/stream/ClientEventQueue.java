package io.trainyard.node.http.stream;

import io.trainyard.node.service.ServerSentEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The bounded queue of events for one client. After an overflow, it drops and counts events until
 * the client has read the earlier ones, and then reports the gap. Thread-safe.
 */
final class ClientEventQueue {
  private final int capacity;
  private final Deque<ServerSentEvent> waiting = new ArrayDeque<>();
  private long missed;
  private long totalMissed;
  private @Nullable String endReason;
  private boolean resumable;

  ClientEventQueue(int capacity) {
    this.capacity = capacity;
  }

  synchronized void add(ServerSentEvent event) {
    if (endReason != null) {
      return;
    }
    if (missed > 0 || waiting.size() >= capacity) {
      missed++;
      totalMissed++;
    } else {
      waiting.add(event);
    }
  }

  /** Ends the stream after the queued events. */
  synchronized void end(String why) {
    if (endReason == null) {
      endReason = why;
    }
  }

  /** Closes the connection after the queued events. The client can reconnect and resume. */
  synchronized void disconnect(String why) {
    if (endReason == null) {
      endReason = why;
      resumable = true;
    }
  }

  /** Returns whether there is room for more events; half of the capacity is a reserve. */
  synchronized boolean hasRoom() {
    return waiting.size() < capacity / 2;
  }

  /** Returns the next item to write; null if there is none at present. */
  synchronized @Nullable Next poll() {
    ServerSentEvent event = waiting.poll();
    if (event != null) {
      return new Next.Event(event);
    }
    if (missed > 0) {
      Next gap = new Next.Gap(missed);
      missed = 0;
      return gap;
    }
    if (endReason == null) {
      return null;
    }
    return resumable ? new Next.Disconnect() : new Next.End(endReason);
  }

  synchronized long totalMissed() {
    return totalMissed;
  }

  sealed interface Next {
    record Event(ServerSentEvent event) implements Next {}

    record Gap(long missed) implements Next {}

    record End(String why) implements Next {}

    record Disconnect() implements Next {}
  }
}
