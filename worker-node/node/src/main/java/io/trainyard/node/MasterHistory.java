package io.trainyard.node;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.LiveDataStart;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.history.CompleteHistories;
import io.trainyard.node.history.SampledMetrics;
import io.trainyard.node.history.TelemetryArchiver;
import io.trainyard.node.master.RunService;
import io.trainyard.node.run.Run;
import io.trainyard.node.service.MetricSource;
import io.trainyard.store.log.Partition;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.RunHistory;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The run history without the metrics that do not count. Blocking; thread-safe. */
record MasterHistory(
    RunHistory table,
    SampledMetrics samples,
    TelemetryArchiver archiver,
    NodeInfrastructure shared,
    CompleteHistories complete)
    implements RunService.History {

  @Override
  public MetricSource metrics(Run run) {
    return metricSource(
        run,
        "all",
        action ->
            table.forEachMetric(
                run.id(),
                MetricPosition.START,
                run.counting(),
                run.isScript() && run.attemptNumber() > 1
                    ? samples.withoutHiddenValues(run.id(), action)
                    : action));
  }

  @Override
  public MetricSource metricsOfAttempt(Run run, int attempt) {
    return metricSource(
        run,
        "attempt " + attempt,
        action ->
            table.forEachMetric(
                run.id(),
                MetricPosition.START,
                Counting.EVERYTHING,
                metric -> {
                  if (metric.attempt() == attempt) {
                    action.accept(metric);
                  }
                }));
  }

  @Override
  public MetricSource metrics(Run run, int points) {
    return metricSource(
        run, Integer.toString(points), action -> samples.read(run.id(), points).forEach(action));
  }

  /** Fixes the start of live data before the history is read, so that no metric is missed. */
  private MetricSource metricSource(Run run, String selection, Consumer<Consumer<Metric>> reader) {
    complete.awaitLastRecords(run);
    return new MetricSource(
        run.id(),
        Partition.ofKey(Topics.METRICS, run.id()).number(),
        // A script can report after its end.
        complete.contain(run) && !run.isScript() ? run.id() + " " + selection : null,
        end(run.id()),
        reader);
  }

  /** Where live data continues after a history that is read from now on; null while unknown. */
  private @Nullable LiveDataStart end(String runId) {
    OptionalLong metrics = archiver.storedBefore(Topics.METRICS, runId);
    OptionalLong logs = archiver.storedBefore(Topics.LOGS, runId);
    if (metrics.isEmpty() || logs.isEmpty()) {
      return null;
    }
    return shared
        .liveStream()
        .eventIdAt(runId, metrics.getAsLong(), logs.getAsLong())
        .map(eventId ->
            new LiveDataStart(
                position(Topics.METRICS, runId, metrics.getAsLong()),
                position(Topics.LOGS, runId, logs.getAsLong()),
                eventId))
        .orElse(null);
  }

  private static StreamPosition position(Topics topic, String runId, long offset) {
    return new StreamPosition(Partition.ofKey(topic, runId).number(), offset);
  }

  @Override
  public List<Metric.Iteration> reports(Run run) {
    complete.awaitLastRecords(run);
    return samples.reports(run.id());
  }

  @Override
  public LogHistory logs(Run run, int limit) {
    complete.awaitLastRecords(run);
    return table.logs(run.id(), limit);
  }

  @Override
  public List<LogLine> lastLines(Run run, int attempt, int limit) {
    return table.lastLines(run.id(), attempt, limit);
  }

  @Override
  public void remove(String runId) {
    table.remove(runId);
  }
}
