package io.trainyard.node.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.history.SampledMetrics;
import io.trainyard.node.history.TelemetryArchiver;
import io.trainyard.node.messaging.RecordSender;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.RunHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Writes the batches of scripts into the log, and reads them from the run history. */
public record StoredScriptTelemetry(
    RecordLog log,
    RecordSender sender,
    TelemetryArchiver archiver,
    SampledMetrics samples,
    RunHistory history)
    implements ScriptTelemetry {
  /** Clients expect an answer within 10 s. */
  public static final Duration TIMEOUT = Duration.ofSeconds(8);

  @Override
  public void append(List<LogLine> lines, List<Metric.Iteration> metrics) {
    List<CompletableFuture<Long>> sent = new ArrayList<>();
    for (LogLine line : lines) {
      String runId = Objects.requireNonNull(line.runId());
      sent.add(sender.send(Partition.ofKey(Topics.LOGS, runId), runId, line));
    }
    sent.forEach(StoredScriptTelemetry::await);
    // One after the other: a batch that is stored after a failed one would hide the gap.
    metrics.forEach(metric ->
        await(
            sender.send(Partition.ofKey(Topics.METRICS, metric.runId()), metric.runId(), metric)));
  }

  @Override
  public ScriptEvent.ScriptStarted start(String runId) {
    return new ScriptEvent.ScriptStarted(
        runId, end(Topics.METRICS, runId), end(Topics.LOGS, runId));
  }

  private StreamPosition end(Topics topic, String runId) {
    Partition partition = Partition.ofKey(topic, runId);
    return new StreamPosition(partition.number(), await(log.endOffset(partition)));
  }

  @Override
  public void awaitHistory(String runId) {
    await(archiver.whenStored(List.of(runId)));
  }

  @Override
  public List<LogLine> lastLines(String runId, int attempt, int limit) {
    return history.lastLines(runId, attempt, limit);
  }

  @Override
  public MediaTable media() {
    return history.media();
  }

  @Override
  public SeriesSample series(String runId) {
    return samples.series(runId);
  }

  @Override
  public List<Metric.Iteration> reports(String runId) {
    return samples.reports(runId);
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    } catch (CompletionException e) {
      throw new TrainyardException(
          ErrorCode.KAFKA_UNAVAILABLE, "The log or the run history does not answer; try again.", e);
    }
  }
}
