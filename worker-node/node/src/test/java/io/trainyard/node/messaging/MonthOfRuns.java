package io.trainyard.node.messaging;

import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.OwnerEvent;
import io.trainyard.contract.journal.JournalEvent.SearchEnded;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.Trial;
import io.trainyard.contract.search.TrialSettingsGenerator;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.run.FinishedRun;
import io.trainyard.node.search.RunIds;
import io.trainyard.node.testing.SampleRecords;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records that many runs leave in the log within 30 days: 33 of each 34 succeeded, 400
 * are trials of ten searches, and 30 models have a label. All runs share the model of one real run.
 */
final class MonthOfRuns {
  private static final int RUNS_A_DAY = 334;
  private static final int SEARCHES = 10;
  private static final int TRIALS = 40;
  private static final int EPOCHS = 5;
  private static final int POINTS_AN_EPOCH = 3;
  private static final int LINES = 6;

  private final DatedRecordWriter writer;
  private final RunView trained;
  private final RunResult result;
  private final int runs;
  private final Instant end;
  private Owner owner = new Owner("worker-1", 0);
  private int written;

  /**
   * @param trained a run that has succeeded in this cluster
   */
  MonthOfRuns(DatedRecordWriter writer, RunView trained, int runs, Instant now) {
    this.runs = runs;
    this.writer = writer;
    this.trained = trained;
    this.result = Objects.requireNonNull(trained.result());
    this.end = now;
  }

  void write() {
    for (int search = 1; search <= SEARCHES; search++) {
      for (int i = 0; i < runs / SEARCHES - TRIALS; i++) {
        writeRun(spec(written), null);
      }
      writeSearch(search);
    }
  }

  private TrainingSpec spec(int number) {
    return new TaskRequest(
            trained.training().dataset(),
            EPOCHS,
            32 << number % 4,
            0.001 * (1 + number % 7),
            (long) number,
            null,
            number % 3 == 0 ? "experiment " + number : null,
            number % 2 == 0 ? List.of("week-" + number / (7 * RUNS_A_DAY)) : List.of(),
            null,
            Map.of())
        .toSpec(trained.training().model());
  }

  private void writeSearch(int number) {
    String id = RunIds.ofKey("search-" + number);
    SearchSpec search =
        new SearchSpec(
            SearchMethod.RANDOM,
            Map.of("dropout", "0,0.1,0.2,0.3,0.4,0.5", "batchSize", "16,32,64,128,256,512,1024"),
            TRIALS,
            null,
            spec(written),
            trained.datasetId(),
            -100,
            null,
            null);
    writer.append(now(), new SearchSubmitted(id, search, hash(id), null));
    List<Map<String, Object>> settings = TrialSettingsGenerator.all(search);
    String best = "";
    for (int i = 0; i < TRIALS; i++) {
      best =
          writeRun(
              TrialSettingsGenerator.run(search, i + 1, settings.get(i)), new Trial(id, i + 1));
    }
    writer.append(now(), new SearchEnded(id, best, "best-of-search-" + number, null));
  }

  private String writeRun(TrainingSpec spec, @Nullable Trial trial) {
    if (written % RUNS_A_DAY == 0) {
      startWorker();
    }
    String id = RunIds.ofKey("run-" + written);
    boolean fails = trial == null && written % 34 == 33;
    Started started =
        new Started(
            id, 1, owner, 0, writer.position(Topics.METRICS, id), writer.position(Topics.LOGS, id));
    OwnerEvent end =
        fails
            ? new Failed(id, 1, owner, RunError.of("DIVERGED", "The loss is not a number."), 50)
            : new Succeeded(id, 1, owner, result);
    Submitted submitted = new Submitted(id, spec, hash(id), null, null, null, trial, null);
    FinishedRun run =
        new FinishedRun(
            submitted, Objects.requireNonNull(trained.datasetId()), started, checkpoints(), end);
    Instant at = now();
    for (var event : run.events()) {
      at = at.plusSeconds(1);
      writer.append(at, event);
    }
    if (isKept(Topics.METRICS, at)) {
      writeTelemetry(id);
    }
    if (!fails && written % RUNS_A_DAY == 0) {
      writer.append(at, new ModelLabelled(id, "day-" + written / RUNS_A_DAY));
    }
    written++;
    return id;
  }

  private void startWorker() {
    WorkerStarted event = new WorkerStarted("worker-1", "http://127.0.0.1:8000", 1_000 + written);
    owner = new Owner("worker-1", writer.append(now(), event));
  }

  /** The stored model also serves as the file of each checkpoint. */
  private List<Checkpoint> checkpoints() {
    List<Checkpoint> saved = new ArrayList<>();
    for (int epoch = 1; epoch <= EPOCHS; epoch++) {
      double accuracy = 0.9 - 0.3 / epoch;
      saved.add(
          new Checkpoint(
              result.modelId(), result.modelBytes(), epoch, 10L * epoch, accuracy, null, null));
    }
    return saved;
  }

  private void writeTelemetry(String id) {
    long sequence = 0;
    String worker = owner.workerId();
    Instant at = now();
    for (int epoch = 1; epoch <= EPOCHS; epoch++) {
      for (int point = 1; point <= POINTS_AN_EPOCH; point++) {
        long iteration = 10L * (epoch - 1) + 3L * point;
        at = at.plusMillis(50);
        Metric metric =
            SampleRecords.iteration(
                id,
                1,
                ++sequence,
                worker,
                epoch,
                EPOCHS,
                iteration,
                50,
                1.0 / iteration,
                9_000,
                at);
        writer.send(Topics.METRICS, id, at, metric);
      }
      Metric metric =
          new Metric.Epoch(
              id,
              1,
              ++sequence,
              worker,
              epoch,
              EPOCHS,
              10L * epoch,
              0.5,
              0.6,
              0.8,
              1,
              9_000,
              at,
              null);
      writer.send(Topics.METRICS, id, at, metric);
    }
    for (int line = 1; line <= LINES; line++) {
      String text = "epoch " + line + ": loss 0.5000, validation accuracy 0.8000";
      writer.send(Topics.LOGS, id, at, new LogLine(worker, id, 1, line, "INFO", "run", text, at));
    }
  }

  /** Kafka has deleted older records. */
  private boolean isKept(Topics topic, Instant at) {
    return at.isAfter(end.minus(topic.retention()));
  }

  private Instant now() {
    return end.minus(Duration.ofDays(30).dividedBy(runs).multipliedBy(runs - written));
  }

  private static String hash(String id) {
    return RunIds.hash(id.getBytes(StandardCharsets.UTF_8));
  }
}
