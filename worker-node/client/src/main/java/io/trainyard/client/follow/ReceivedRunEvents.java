package io.trainyard.client.follow;

import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which events of one run have arrived, so that a program handles each of them once, even
 * if it reads them from several sources. Each source must deliver the metrics and log lines of an
 * attempt in order. Not thread-safe.
 */
public final class ReceivedRunEvents {
  private final Map<Integer, Long> metrics = new HashMap<>();
  private final Map<Integer, Long> forgottenMetrics = new HashMap<>();
  private final Map<LogWriter, Long> lineNumbers = new HashMap<>();
  private final Map<LogWriter, Instant> lineTimes = new HashMap<>();
  private final Set<StreamEvent> changes = new HashSet<>();
  private Counting counting = Counting.EVERYTHING;

  /** An attempt on its worker, or a node that logs something about the run. */
  private record LogWriter(String nodeId, @Nullable Integer attempt) {}

  /** Adds an event; false if it has arrived before, or is a metric that does not count any more. */
  public boolean isNew(StreamEvent event) {
    if (event instanceof StreamEvent.Point point) {
      return isNew(point.metric());
    }
    if (event instanceof StreamEvent.Log log) {
      return isNew(log.line());
    }
    if (event instanceof StreamEvent.Change change) {
      return changes.add(event) && started(change.change());
    }
    return !(event instanceof StreamEvent.Result) || changes.add(event);
  }

  public boolean isNew(Metric metric) {
    return counting.metric(metric.attempt(), metric.iteration())
        && raise(metrics, metric.attempt(), metric.sequence());
  }

  /** Regards the next metrics as new, for a source that starts at the end of a history. */
  public void forgetMetrics() {
    metrics.forEach((attempt, last) -> forgottenMetrics.merge(attempt, last, Math::max));
    metrics.clear();
  }

  /** Takes back {@link #forgetMetrics}, for a source that repeats the history. */
  public void recallMetrics() {
    forgottenMetrics.forEach((attempt, last) -> metrics.merge(attempt, last, Math::max));
    forgottenMetrics.clear();
  }

  public boolean isNew(LogLine line) {
    LogWriter writer = new LogWriter(line.nodeId(), line.attempt());
    boolean higher = raise(lineNumbers, writer, line.sequence());
    // A restarted node numbers its lines from 1 again.
    return raise(lineTimes, writer, line.at()) || higher;
  }

  /** Returns whether this line, or a later one of the same attempt and node, was added before. */
  public boolean hasPassed(LogLine line) {
    LogWriter writer = new LogWriter(line.nodeId(), line.attempt());
    return !isHigher(lineNumbers, writer, line.sequence())
        && !isHigher(lineTimes, writer, line.at());
  }

  private boolean started(RunChange change) {
    Long resumedFrom = change.resumedFrom();
    if (resumedFrom != null) {
      counting = counting.started(change.attempt(), resumedFrom, Long.MAX_VALUE);
    }
    return true;
  }

  private static <K, V extends Comparable<V>> boolean raise(Map<K, V> highest, K key, V value) {
    boolean higher = isHigher(highest, key, value);
    if (higher) {
      highest.put(key, value);
    }
    return higher;
  }

  private static <K, V extends Comparable<V>> boolean isHigher(Map<K, V> highest, K key, V value) {
    V before = highest.get(key);
    return before == null || value.compareTo(before) > 0;
  }
}
