package io.trainyard.node.simulation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/**
 * Simulated time that advances only on request. Tasks run in the order of their time, then in the
 * order in which they were scheduled.
 */
public final class VirtualTime {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
  private long now;
  private long scheduled;

  private record Event(long at, long number, Runnable task) {}

  /** Nanoseconds since the start. */
  public long now() {
    return now;
  }

  public Instant instant() {
    return NOON.plusNanos(now);
  }

  /** A wall clock that shows this time. */
  public Clock clock() {
    return new VirtualClock();
  }

  /** Schedules a task. Tasks of a process belong in {@code VirtualProcess.after}. */
  public void after(Duration delay, Runnable task) {
    events.add(new Event(now + Math.max(0, delay.toNanos()), scheduled++, task));
  }

  /** Advances the time and runs the tasks that become due. */
  public void advance(Duration by) {
    long until = now + by.toNanos();
    while (!events.isEmpty() && events.element().at() <= until) {
      step();
    }
    now = until;
  }

  /**
   * Advances the time until the condition holds.
   *
   * @return false if it does not hold within the limit
   */
  public boolean advanceUntil(BooleanSupplier holds, Duration limit) {
    long until = now + limit.toNanos();
    while (!holds.getAsBoolean()) {
      if (events.isEmpty() || events.element().at() > until) {
        now = until;
        return holds.getAsBoolean();
      }
      step();
    }
    return true;
  }

  private void step() {
    Event next = events.remove();
    now = next.at();
    next.task().run();
  }

  private final class VirtualClock extends Clock {
    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      throw new UnsupportedOperationException("only UTC is supported");
    }

    @Override
    public Instant instant() {
      return VirtualTime.this.instant();
    }
  }
}
