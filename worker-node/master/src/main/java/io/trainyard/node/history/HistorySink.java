package io.trainyard.node.history;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.history.TelemetryDecoder.TelemetryBatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The permanent storage of the runs' telemetry. Writing the same records again changes nothing.
 * After a failed future, some of the records may have been written.
 *
 * @param onMetricsStored may block
 * @param deleteRun deletes everything stored for a run; blocks, and throws a TrainyardException
 */
public record HistorySink(
    Function<List<Metric>, CompletableFuture<Void>> appendMetrics,
    Function<List<LogLine>, CompletableFuture<Void>> appendLogs,
    Consumer<List<Metric>> onMetricsStored,
    Consumer<String> deleteRun) {
  static final int MAX_BATCH = 500;

  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Writes a batch without leaving anything of removed runs. A removal deletes the history of its
   * run at once, but a concurrent write could store new records after that. Blocks up to 30 s. If
   * it throws, the whole batch may be written again.
   *
   * @throws TrainyardException if the history of a removed run cannot be deleted
   */
  void write(TelemetryBatch batch, Predicate<String> removed)
      throws InterruptedException, ExecutionException, TimeoutException {
    TelemetryBatch remaining = batch.withoutRuns(removed);
    appendMetrics
        .apply(remaining.metrics())
        .thenCombine(appendLogs.apply(remaining.lines()), (metrics, lines) -> true)
        .get(WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    onMetricsStored.accept(remaining.metrics());
    // This includes the runs that were left out, of which an earlier try may have written records.
    batch.runIds().stream().filter(removed).forEach(deleteRun);
  }
}
