package io.trainyard.desktop.live;

import io.trainyard.client.follow.ReceivedRunEvents;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.live.FeedStatus.Source;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delivers each record of a run once, from whichever source it comes, and measures the delay of new
 * points. Thread-safe.
 */
final class FeedDeduplicator {
  private final FeedListener listener;
  private final Consumer<FeedStatus> status;
  private final Clock clock;
  private final Instant began;
  private ReceivedRunEvents delivered = new ReceivedRunEvents();
  private Set<LineId> storedLines = Set.of();
  private FeedStatus lastStatus = FeedStatus.NONE;
  private volatile boolean stopped;

  private record LineId(String nodeId, @Nullable Integer attempt, long sequence, Instant at) {
    static LineId of(LogLine line) {
      return new LineId(line.nodeId(), line.attempt(), line.sequence(), line.at());
    }
  }

  /** {@code status} receives changes of the source or the delay. */
  FeedDeduplicator(FeedListener listener, Consumer<FeedStatus> status, Clock clock) {
    this.listener = listener;
    this.status = status;
    this.clock = clock;
    this.began = clock.instant();
  }

  /** Stops the delivery after the current call. Does not block. */
  void stop() {
    stopped = true;
  }

  /** Sets the source of the next records. Its delay is unknown until a point arrives. */
  synchronized void setSource(Source source) {
    publishStatus(
        new FeedStatus(source, source == lastStatus.source() ? lastStatus.delayMillis() : -1));
  }

  /** Delivers the history, whose points say nothing about the delay. */
  synchronized void deliverStored(StoredTelemetry history) {
    if (history.series() != null && !stopped) {
      listener.series(history.series(), history.metrics());
    }
    delivered.recallMetrics();
    deliver(history.metrics().stream().filter(delivered::isNew).toList());
    if (history.end() == null) {
      deliverLogs(history.lines());
    } else {
      deliverStoredLines(history.lines());
    }
  }

  /**
   * Delivers the lines of a history with which live data overlaps. A later line may be in it before
   * an earlier one, so it does not hide the earlier one from live data.
   */
  private void deliverStoredLines(List<LogLine> lines) {
    deliverFresh(lines.stream().filter(this::isNotStored).filter(l -> !delivered.hasPassed(l)));
    storedLines = lines.stream().map(LineId::of).collect(Collectors.toUnmodifiableSet());
  }

  private boolean isNotStored(LogLine line) {
    return !storedLines.contains(LineId.of(line));
  }

  /**
   * Accepts all metrics from the end of the history on. A master stores several at the same time,
   * so that a later one may be in the history before an earlier one.
   */
  synchronized void continueAfterHistory() {
    delivered.forgetMetrics();
  }

  synchronized void deliverLive(List<Metric> points) {
    List<Metric> fresh = points.stream().filter(delivered::isNew).toList();
    deliver(fresh);
    Metric newest = fresh.isEmpty() ? null : fresh.getLast();
    // Points from before the start of the feed are old, but not delayed.
    if (newest != null && newest.at().isAfter(began)) {
      long behind = Math.max(0, Duration.between(newest.at(), clock.instant()).toMillis());
      publishStatus(new FeedStatus(lastStatus.source(), behind));
    }
  }

  synchronized void deliverLogs(List<LogLine> lines) {
    deliverFresh(lines.stream().filter(delivered::isNew).filter(this::isNotStored));
  }

  private void deliverFresh(Stream<LogLine> lines) {
    List<LogLine> fresh = lines.toList();
    if (!fresh.isEmpty() && !stopped) {
      listener.logs(fresh);
    }
  }

  /** Starts again after records were lost. */
  synchronized void reset() {
    delivered = new ReceivedRunEvents();
    storedLines = Set.of();
    if (!stopped) {
      listener.reset();
    }
  }

  private void deliver(List<Metric> fresh) {
    if (!fresh.isEmpty() && !stopped) {
      listener.metrics(fresh);
    }
  }

  private void publishStatus(FeedStatus next) {
    if (!next.equals(lastStatus)) {
      lastStatus = next;
      status.accept(next);
    }
  }
}
