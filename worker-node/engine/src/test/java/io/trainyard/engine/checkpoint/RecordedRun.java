package io.trainyard.engine.checkpoint;

import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.train.AppliedSteering;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.IterationReport;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.StopSignal;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a training with interruptions and records its reports, without times. */
final class RecordedRun {
  private final List<String> reports = new ArrayList<>();
  private final List<AppliedSteering> steered = new ArrayList<>();
  private final AtomicLong clock = new AtomicLong();
  private int attempt;

  /** Decides where to stop an attempt. */
  @FunctionalInterface
  interface StopCondition {
    /**
     * Returns whether to stop here.
     *
     * @param asked the number of calls in this phase, counted from 1
     */
    boolean isMet(TrainingPhase phase, RunningTraining training, int asked);
  }

  /** Trains until the end or the stop, from a checkpoint if one is given. */
  TrainingOutcome runAttempt(
      TrainingJob job, Optional<byte[]> from, SteeringSource steering, StopCondition stopCondition)
      throws IOException {
    TrainingJob started = job;
    if (from.isPresent()) {
      TrainingCheckpoint checkpoint = Checkpoints.read(from.get());
      checkpoint.checkFits("run-1", provenance(job));
      forgetAfter(checkpoint.iteration());
      started = job.resumingFrom(checkpoint.state(), List.copyOf(steered));
    }
    attempt++;
    Attempt now = new Attempt(stopCondition);
    return new Trainer(() -> clock.addAndGet(1_000_000)).train(started, now, now, steering);
  }

  /** Trains to the end, interrupted at the given points. */
  TrainingOutcome.Finished runToEnd(
      TrainingJob job, SteeringSource steering, StopCondition... stopConditions)
      throws IOException {
    Optional<byte[]> from = Optional.empty();
    for (StopCondition stopCondition : stopConditions) {
      TrainingOutcome.Stopped stopped =
          (TrainingOutcome.Stopped) runAttempt(job, from, steering, stopCondition);
      from = Optional.of(checkpointBytes(job, stopped.training()));
    }
    return (TrainingOutcome.Finished)
        runAttempt(job, from, steering, (phase, training, asked) -> false);
  }

  byte[] checkpointBytes(TrainingJob job, RunningTraining training) throws IOException {
    TrainingCheckpoint checkpoint =
        TrainingCheckpoint.of("run-1", attempt, provenance(job), training.copyState());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CheckpointFile.write(checkpoint, bytes);
    return bytes.toByteArray();
  }

  List<String> reports() {
    return reports;
  }

  List<AppliedSteering> steered() {
    return steered;
  }

  static ModelProvenance provenance(TrainingJob job) {
    ModelType model = job.layout().model();
    return new ModelProvenance(
        model,
        "0f".repeat(32),
        true,
        ItemShape.of(28, 28).dimensions(),
        10,
        List.of("0", "1", "2", "3", "4", "5", "6", "7", "8", "9"),
        job.hyperparameters(),
        0,
        0,
        SoftwareVersions.current(),
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Removes reports of later iterations, which the next attempt reports again. */
  private void forgetAfter(long iteration) {
    reports.removeIf(
        report -> Long.parseLong(report.substring(0, report.indexOf(' '))) > iteration);
  }

  private final class Attempt implements TrainingListener, StopSignal {
    private final StopCondition stopCondition;
    private TrainingPhase phase = TrainingPhase.LOAD;
    private int asked;
    private Optional<RunningTraining> training = Optional.empty();

    Attempt(StopCondition stopCondition) {
      this.stopCondition = stopCondition;
    }

    @Override
    public void phaseStarted(TrainingPhase started) {
      phase = started;
      asked = 0;
    }

    @Override
    public void checkpointPossible(RunningTraining resting, boolean epochEnded) {
      training = Optional.of(resting);
    }

    @Override
    public boolean isStopRequested() {
      asked++;
      return training.isPresent() && stopCondition.isMet(phase, training.get(), asked);
    }

    @Override
    public void steeringApplied(AppliedSteering steering) {
      if (!steered.contains(steering)) {
        steered.add(steering);
      }
      reports.add(steering.iteration() + " " + steering.key() + " " + steering.value());
    }

    @Override
    public void iterationReported(IterationReport report) {
      reports.add(
          report.iteration()
              + " of "
              + report.totalIterations()
              + " in epoch "
              + report.epoch()
              + " of "
              + report.epochs()
              + ": "
              + report.loss());
    }

    @Override
    public void epochDone(EpochReport report) {
      reports.add(
          report.iteration()
              + " ends epoch "
              + report.epoch()
              + " of "
              + report.epochs()
              + ": "
              + report.trainLoss()
              + ", "
              + report.validation());
    }
  }
}
