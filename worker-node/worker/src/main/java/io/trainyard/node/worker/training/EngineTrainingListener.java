package io.trainyard.node.worker.training;

import io.trainyard.contract.run.RunProgress;
import io.trainyard.engine.train.AppliedSteering;
import io.trainyard.engine.train.EarlyStopReport;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.IterationReport;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.node.worker.TrainingSessionListener;
import java.util.Locale;

/** Forwards the engine's reports to the run's metrics, log, checkpoints and journal events. */
record EngineTrainingListener(
    RunReporter reporter,
    TrainingControl control,
    TrainingSessionListener listener,
    CheckpointSaver checkpointSaver,
    LiveFindings findings,
    AttemptTrees trees,
    Runnable beforeTest)
    implements TrainingListener {
  /** If a run has more epochs than this and they are quick, only every tenth is logged. */
  private static final int MANY_EPOCHS = 30;

  @Override
  public void stepDone(TrainingPhase phase) {
    control.countStep();
  }

  @Override
  public void checkpointPossible(RunningTraining training, boolean epochEnded) {
    checkpointSaver.saveIfDue(training, epochEnded);
    trees.offer();
  }

  /**
   * This is also called for steering that is replayed after a resume, which the journal already
   * contains.
   */
  @Override
  public void steeringApplied(AppliedSteering steering) {
    findings.steeringApplied(steering);
    String from = " from iteration " + steering.iteration() + " on";
    reporter.info(
        switch (steering.key()) {
          case LEARNING_RATE -> "learning rate is " + steering.value() + from;
          case EPOCHS -> "epochs is " + (long) steering.value() + from;
          case STOP -> "stops as requested, and keeps the model";
        });
    listener.steeringApplied(steering.request().requestOffset(), steering.iteration() - 1);
  }

  @Override
  public void phaseStarted(TrainingPhase phase) {
    reporter.enterPhase(
        switch (phase) {
          case LOAD -> RunProgress.Phase.LOADING;
          case TRAIN -> RunProgress.Phase.TRAINING;
          case VALIDATE -> RunProgress.Phase.VALIDATING;
          case TEST -> RunProgress.Phase.TESTING;
          case SAVE -> RunProgress.Phase.SAVING;
        });
    if (phase == TrainingPhase.TEST) {
      trees.grow();
      beforeTest.run();
    }
  }

  @Override
  public boolean wantsLayerStatistics() {
    return true;
  }

  @Override
  public void iterationReported(IterationReport report) {
    reporter.iterationDone(report, findings.at(report));
  }

  @Override
  public void epochDone(EpochReport report) {
    reporter.epochDone(report);
    findings.epochDone(report);
    report
        .validation()
        .ifPresent(
            result -> listener.epochValidated(report.epoch(), result.score(), result.loss()));
    if (!isQuickAndOneOfMany(report)) {
      log(report);
    }
  }

  private static boolean isQuickAndOneOfMany(EpochReport report) {
    int epoch = report.epoch();
    boolean shown = epoch == 1 || epoch == report.epochs() || epoch % 10 == 0;
    return !shown && report.epochs() > MANY_EPOCHS && report.seconds() < 1;
  }

  private void log(EpochReport report) {
    reporter.info(
        String.format(
            Locale.ROOT,
            "epoch %d of %d: %smean loss of the epoch %.4f%s, %.0f items/s",
            report.epoch(),
            report.epochs(),
            lastLoss(),
            report.trainLoss(),
            report
                .validation()
                .map(result -> ", validation " + RunReporter.text(result.score()))
                .orElse(""),
            report.itemsPerSecond()));
  }

  /**
   * Formats the last point of the loss curve. An attempt that resumed just before a validation has
   * none yet.
   */
  private String lastLoss() {
    Double loss = reporter.progress().loss();
    return loss == null ? "" : String.format(Locale.ROOT, "loss %.4f, ", loss);
  }

  @Override
  public void warn(Warning warning) {
    reporter.warn(
        warning == Warning.SLOW_LAYERS
            ? "this network trains with DL4J's slower layers: it is too large for the fast ones, or this JVM has no fast vectors"
            : "the layers could not be measured, so the training goes on without their statistics; the worker's log has the cause");
  }

  @Override
  public void stoppedEarly(EarlyStopReport stop) {
    reporter.stoppedEarly(stop);
  }

  @Override
  public void beforeBestEpochRestored(RunningTraining training) {
    try {
      checkpointSaver.saveNow(training, control);
    } catch (TrainingStoppedException e) {
      throw e;
    } catch (RuntimeException e) {
      reporter.warn(
          "the last network could not be stored, so only the best one can be continued: "
              + e.getMessage());
    }
  }
}
