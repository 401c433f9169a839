package io.trainyard.node.history;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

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
  /** Maximum number of records that one call appends. */
  static final int MAX_BATCH = 500;
}
