package io.trainyard.node.history;

import io.trainyard.contract.error.TrainyardException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Writes batches without leaving anything of removed runs. A removal deletes the history of the run
 * at once, but a write at the same time could store new records after that. For one thread.
 */
record HistoryWriter(HistorySink sink, Predicate<String> removed) {
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Blocks up to 30 s. If it throws, the whole batch may be written again.
   *
   * @throws TrainyardException if the history of a removed run cannot be deleted
   */
  void write(TelemetryDecoder.TelemetryBatch batch)
      throws InterruptedException, ExecutionException, TimeoutException {
    TelemetryDecoder.TelemetryBatch remaining = batch.withoutRuns(removed);
    sink.appendMetrics()
        .apply(remaining.metrics())
        .thenCombine(sink.appendLogs().apply(remaining.lines()), (metrics, lines) -> true)
        .get(WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    sink.onMetricsStored().accept(remaining.metrics());
    // Also for runs that were left out, because an earlier try may have written some of their
    // records.
    batch.runIds().stream().filter(removed).forEach(sink.deleteRun());
  }
}
