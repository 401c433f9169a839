package io.trainyard.node.worker.training;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.CheckpointSchedule;
import io.trainyard.engine.checkpoint.InvalidCheckpointException;
import io.trainyard.engine.checkpoint.TrainingCheckpoint;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.TrainingProgress;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the checkpoints of one attempt. It copies the state on the training thread, and then
 * encodes, stores and verifies the copy on a background thread. A failed save does not stop the
 * training. Only the training thread calls it.
 */
final class CheckpointSaver {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointSaver.class);

  /**
   * A checkpoint of folds is large. Assuming this cost delays the first one until there is enough
   * work to lose.
   */
  private static final Duration ASSUMED_COST_WITH_FOLDS = Duration.ofMillis(500);

  /**
   * A joined computer may be on Wi-Fi, where an early checkpoint would delay the model of a short
   * run.
   */
  private static final Duration ASSUMED_COST_WHEN_JOINED = Duration.ofMillis(1500);

  private final AttemptSpec attemptSpec;
  private final ModelProvenance provenance;
  private final EngineTrainingBackend.TrainingResources resources;
  private final MeterRegistry meters;
  private final Counter failures;
  private final Consumer<Checkpoint> onSaved;
  private final CheckpointSchedule schedule =
      new CheckpointSchedule(CheckpointSchedule.Intervals.defaults(), System::nanoTime);
  private CompletableFuture<Void> currentSave = CompletableFuture.completedFuture(null);
  private volatile long newestIteration;

  /**
   * @param provenance describes the run as it was submitted
   * @param resumedFrom the iteration of the checkpoint from which the attempt started
   * @param onSaved receives each checkpoint after it was verified
   */
  CheckpointSaver(
      AttemptSpec attemptSpec,
      ModelProvenance provenance,
      long resumedFrom,
      EngineTrainingBackend.TrainingResources resources,
      Consumer<Checkpoint> onSaved) {
    this.attemptSpec = attemptSpec;
    this.provenance = provenance;
    this.newestIteration = resumedFrom;
    this.resources = resources;
    this.meters = resources.meters();
    this.failures = meters.counter(MetricNames.CHECKPOINTS_FAILED);
    this.onSaved = onSaved;
    if (resources.computers().isJoinedComputer()) {
      schedule.assumeCost(ASSUMED_COST_WHEN_JOINED);
    } else if (provenance.hyperparameters().folds() > 1) {
      schedule.assumeCost(ASSUMED_COST_WITH_FOLDS);
    }
  }

  /** Starts to save a checkpoint if one is due. */
  void saveIfDue(RunningTraining training, boolean epochEnded) {
    if (!schedule.isDue(epochEnded) || training.progress().iteration() <= newestIteration) {
      return;
    }
    schedule.started();
    long start = System.nanoTime();
    TrainingSnapshot copy = training.copyState();
    currentSave =
        CompletableFuture.runAsync(
            () -> storeOrLog(copy, epochEnded, start), resources.background());
  }

  private void storeOrLog(TrainingSnapshot copy, boolean epochEnded, long start) {
    // The time until a failure says nothing about the cost, so the next checkpoint comes soon.
    Duration cost = Duration.ZERO;
    try {
      store(copy, epochEnded, start);
      cost = Duration.ofNanos(System.nanoTime() - start);
    } catch (InvalidCheckpointException e) {
      LOG.info("no checkpoint, because the training diverges: {}", e.getMessage());
    } catch (TrainyardException e) {
      // The store does not respond. Users read this line in the log of the run.
      failures.increment();
      LOG.atWarn()
          .addKeyValue("runId", attemptSpec.runId())
          .addKeyValue("attempt", attemptSpec.attempt())
          .log("a checkpoint could not be stored; the run continues: {}", e.getMessage());
    } catch (RuntimeException | OutOfMemoryError e) {
      failures.increment();
      LOG.atWarn()
          .addKeyValue("runId", attemptSpec.runId())
          .addKeyValue("attempt", attemptSpec.attempt())
          .setCause(e)
          .log("a checkpoint could not be stored; the run continues");
    } finally {
      copy.network().release();
      schedule.finished(cost);
    }
  }

  /**
   * Saves a checkpoint before the training ends, and blocks until it is stored. While the store is
   * unavailable, it retries until an immediate stop is requested.
   */
  void saveNow(RunningTraining training, TrainingControl control) {
    saveNow(training.progress(), training::copyState, control);
  }

  /**
   * Saves any state in the same way, unless a checkpoint of its iteration exists.
   *
   * @param state gives a copy, which is released afterwards
   */
  void saveNow(
      TrainingProgress progress, Supplier<TrainingSnapshot> state, TrainingControl control) {
    control.retryUntilImmediateStop(currentSave::join);
    if (progress.iteration() <= newestIteration) {
      return;
    }
    long start = System.nanoTime();
    boolean epochEnded = progress.epoch().iterations() == 0;
    TrainingSnapshot copy = state.get();
    try {
      control.retryUntilImmediateStop(() -> {
        store(copy, epochEnded, start);
        return null;
      });
    } finally {
      copy.network().release();
    }
  }

  private void store(TrainingSnapshot copy, boolean epochEnded, long start) {
    // Metrics go out first, because an attempt that resumes from this checkpoint will not repeat
    // them.
    resources.telemetry().sendNow();
    TrainingCheckpoint checkpoint =
        TrainingCheckpoint.of(attemptSpec.runId(), attemptSpec.attempt(), provenance, copy);
    Map<String, String> attributes =
        Map.of("run", attemptSpec.runId(), "attempt", Integer.toString(attemptSpec.attempt()));
    BlobRecord blob =
        resources
            .blobs()
            .putVerified(
                BlobKind.CHECKPOINT, out -> CheckpointFile.write(checkpoint, out), attributes);
    newestIteration = copy.progress().iteration();
    meters.timer(MetricNames.CHECKPOINT_SAVED).record(Duration.ofNanos(System.nanoTime() - start));
    meters.summary(MetricNames.CHECKPOINT_BYTES).record((double) blob.rawBytes());
    onSaved.accept(journalEntry(copy.progress(), blob.id(), blob.rawBytes(), epochEnded));
  }

  private static Checkpoint journalEntry(
      TrainingProgress progress, String blobId, long bytes, boolean epochEnded) {
    Score score =
        epochEnded ? progress.validation().map(EvaluationResult::score).orElse(null) : null;
    int epoch = epochEnded ? progress.epochsDone() : progress.epochsDone() + 1;
    return new Checkpoint(
        blobId,
        bytes,
        epoch,
        progress.iteration(),
        Score.accuracyOf(score),
        Score.errorOf(score),
        null);
  }
}
