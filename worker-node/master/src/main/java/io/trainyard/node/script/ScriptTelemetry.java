package io.trainyard.node.script;

import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.store.table.MediaTable;
import java.util.List;

/**
 * The log and the run history, as scripts need them. Blocking; failures are TrainyardExceptions.
 */
public interface ScriptTelemetry {
  /**
   * Returns when the log has all of them. The lines come first, because the metric marks a batch as
   * stored.
   */
  void append(List<LogLine> lines, List<Metric.Iteration> metrics);

  ScriptEvent.ScriptStarted start(String runId);

  /** Returns when the history has everything of this run that the log has now. */
  void awaitHistory(String runId);

  /** The last lines of an attempt in the history. */
  List<LogLine> lastLines(String runId, int attempt, int limit);

  /** Media bypass the log, so that its readers need not skip them. */
  MediaTable media();

  SeriesSample series(String runId);

  /** The metrics with statistics or findings, oldest first. */
  List<Metric.Iteration> reports(String runId);
}
