package io.trainyard.node.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.messaging.LogJournal;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A node without HTTP: a real log with a journal, telemetry and event streams. */
final class LiveStreamFixture implements AutoCloseable {
  static final LiveStreamLimits LIMITS = new LiveStreamLimits(32, 1_024, Duration.ofSeconds(2));

  final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  final LogJournal journal;
  final TelemetrySender telemetry;
  final LiveStream live;

  private LiveStreamFixture(RecordLog log) {
    this.journal = new LogJournal(log);
    this.telemetry = new TelemetrySender(log, meters);
    this.live = new LiveStream(log, "cluster", new JournalRunStates(journal), meters, LIMITS);
  }

  static LiveStreamFixture start(RecordLog log) throws Exception {
    LiveStreamFixture fixture = new LiveStreamFixture(log);
    fixture.live.start();
    fixture.journal.start().get(LiveStreamClients.SOON.toSeconds(), TimeUnit.SECONDS);
    return fixture;
  }

  /** Submits a run and starts its first attempt. */
  Owner running(String runId) throws Exception {
    submitted(runId);
    return attempt(runId, 1, 0);
  }

  void submitted(String runId) throws Exception {
    TrainingSpec spec =
        TrainingSpec.of(
            ModelType.MLP, "mnist", Hyperparameters.defaultsOf(ModelType.MLP), null, List.of());
    append(Submitted.of(runId, spec, "hash"));
  }

  Owner attempt(String runId, int number, long resumedFrom) throws Exception {
    Owner owner =
        new Owner("worker-1", append(new WorkerStarted("worker-1", "http://x", 1)).offset());
    append(new AttemptOpened(runId, number, "worker-1", "dataset", null));
    append(new Claimed(runId, number, owner));
    assertThat(telemetry.flush(LiveStreamClients.SOON)).isTrue();
    append(
        new Started(
            runId,
            number,
            owner,
            resumedFrom,
            telemetry.metricsPosition(runId),
            telemetry.logsPosition(runId)));
    return owner;
  }

  void succeed(String runId, Owner owner) throws Exception {
    assertThat(telemetry.flush(LiveStreamClients.SOON)).isTrue();
    append(new Succeeded(runId, 1, owner, result()));
  }

  Journal.AppliedEvent append(JournalEvent event) throws Exception {
    Journal.AppliedEvent appliedEvent =
        journal.append(event).get(LiveStreamClients.SOON.toSeconds(), TimeUnit.SECONDS);
    if (!appliedEvent.decision().counted()) {
      throw new IllegalStateException(event + ": " + appliedEvent.decision());
    }
    return appliedEvent;
  }

  static LogLine line(String runId, int attempt, long sequence) {
    return new LogLine(
        "worker-1", runId, attempt, sequence, "INFO", "test", "line " + sequence, Instant.now());
  }

  static Metric point(String runId, int attempt, long iteration) {
    return SampleRecords.iteration(
        runId, attempt, iteration, "worker-1", 1, 1, iteration, 1_000, 0.5, 100, Instant.now());
  }

  private static RunResult result() {
    return SampleRecords.runResult(
        "model",
        1,
        1,
        1,
        1_000_000,
        0.1,
        null,
        0.9,
        0.2,
        List.of(),
        1,
        new PhaseTimes(0, 1, 0, 0, 0));
  }

  @Override
  public void close() throws Exception {
    live.close();
    journal.close();
    telemetry.close();
  }
}
