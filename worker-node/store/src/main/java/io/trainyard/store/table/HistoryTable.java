package io.trainyard.store.table;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the {@link RunHistory}: JSON under a key, so writing one again changes nothing.
 * Failures are TrainyardExceptions. Thread-safe.
 */
public interface HistoryTable {
  /** The key is run, attempt and sequence. May block while many writes are in flight. */
  CompletableFuture<Void> appendMetrics(List<Metric> metrics);

  /** The key is run, attempt, sequence, node and time. Each line belongs to a run. */
  CompletableFuture<Void> appendLines(List<LogLine> lines);

  /** Starts to read the next metrics, in order. The supplier waits for them. */
  Supplier<List<String>> metrics(String runId, MetricPosition after, int limit);

  /**
   * The last log lines, newest first.
   *
   * @param attempt null for all
   */
  List<String> lastLines(String runId, @Nullable Integer attempt, int limit);

  /** Passes on all log lines, with few of them in memory. */
  void forEachLine(String runId, Consumer<String> action);

  Optional<byte[]> sample(String runId);

  void storeSample(String runId, byte[] sample);

  void deleteSample(String runId);

  MediaTable media();

  SeriesTable series();

  /** Removes all but the media and the series. */
  void remove(String runId);

  /** All runs that have metrics, log lines or media. Slow. */
  Set<String> runIds();

  static String runOf(LogLine line) {
    return Objects.requireNonNull(line.runId());
  }

  /** Lines of a run that belong to no attempt, such as those of a master, come first. */
  static int attemptOf(LogLine line) {
    return Objects.requireNonNullElse(line.attempt(), 0);
  }
}
