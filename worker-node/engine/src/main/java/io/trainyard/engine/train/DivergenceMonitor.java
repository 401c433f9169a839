package io.trainyard.engine.train;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import java.util.Optional;

/**
 * Decides whether a training has diverged, and keeps the network that then remains. Each check
 * returns an outcome only if the training must end. Not thread-safe.
 */
final class DivergenceMonitor implements AutoCloseable {
  private final TrainingJob job;
  private final Network network;
  private final ProgressTracker tracker;
  private final EarlyStoppingMonitor earlyStopping;
  private final ExplosionDetector explosionDetector;
  private final FallbackNetwork fallback;

  DivergenceMonitor(
      TrainingJob job,
      Network network,
      ProgressTracker tracker,
      EarlyStoppingMonitor earlyStopping) {
    TrainingProgress from = job.startProgress();
    this.job = job;
    this.network = network;
    this.tracker = tracker;
    this.earlyStopping = earlyStopping;
    this.explosionDetector =
        new ExplosionDetector(job.layout().target().baselineLoss(), from.lastLoss(), from.epoch());
    this.fallback = new FallbackNetwork(network, explosionDetector);
  }

  ExplosionDetector explosionDetector() {
    return explosionDetector;
  }

  /** Takes the loss of a batch that the tally has not counted yet. */
  Optional<TrainingOutcome> checkLoss(double loss) {
    explosionDetector.add(loss);
    fallback.batchDone(loss);
    return Double.isFinite(loss) ? Optional.empty() : diverged(tracker.iteration() + 1, loss);
  }

  Optional<TrainingOutcome> checkCountedBatch() {
    return checkCurve(false);
  }

  /** Returns whether the state is fit for a checkpoint. */
  boolean roundDone() {
    fallback.roundDone(tracker.iteration());
    return explosionDetector.isCalm() || endsWithBestAnyway();
  }

  Optional<TrainingOutcome> checkEpoch() {
    // A ReLU can hide a NaN from the loss.
    if (!network.liveState().parameters().isFinite()) {
      return diverged(tracker.iteration(), Double.NaN);
    }
    boolean lastChance = tracker.isInLastPlannedEpoch() && earlyStopping.modelEpoch().isEmpty();
    return checkCurve(lastChance);
  }

  Optional<TrainingOutcome> checkValidation(EvaluationResult result) {
    // An epoch of a tiny dataset can end within the spike of the first steps.
    boolean finiteLossCounts =
        tracker.iteration() > ExplosionDetector.SPIKE_ITERATIONS && !endsWithBestAnyway();
    if (finiteLossCounts ? explosionDetector.isConfirmedBy(result) : result.hasDiverged()) {
      return diverged(result);
    }
    double rate = tracker.hyperparameters().learningRate();
    if (tracker.epochsDone() == 0
        && explosionDetector.hasNotRecovered(tracker.epoch(), result.loss(), rate)) {
      // The fallback may be one of the networks that only guess.
      return Optional.of(
          new TrainingOutcome.Diverged(
              tracker.iteration(), lossAtEndOfCurve(), rate, Optional.empty()));
    }
    return Optional.empty();
  }

  Optional<TrainingOutcome> checkTest(EvaluationResult result) {
    return explosionDetector.isConfirmedBy(result) ? diverged(result) : Optional.empty();
  }

  /** Called at the start and after each epoch, with the validation of the network if it has one. */
  void updateFallback(Optional<EvaluationResult> result) {
    FloatArray best = earlyStopping.bestParameters();
    if (best == null || fallback.canCopyOptimizerState()) {
      fallback.offer(tracker.iteration(), result);
    }
    if (best != null) {
      BestEpoch epoch = earlyStopping.best().orElseThrow();
      long iterationsSinceBest = (tracker.epochsDone() - epoch.epoch()) * job.iterationsPerEpoch();
      fallback.borrow(
          tracker.iteration() - tracker.epoch().iterations() - iterationsSinceBest, epoch, best);
    }
  }

  void beforeNewLearningRate() {
    fallback.offer(tracker.iteration(), Optional.empty());
  }

  private Optional<TrainingOutcome> checkCurve(boolean lastChance) {
    return explosionDetector.hasExploded(lastChance) && !endsWithBestAnyway()
        ? diverged(tracker.iteration(), lossAtEndOfCurve())
        : Optional.empty();
  }

  /** Early stopping then ends a finite explosion, and the run still succeeds with a good model. */
  private boolean endsWithBestAnyway() {
    return earlyStopping.canStopEarly()
        && earlyStopping
            .modelEpoch()
            .filter(best -> !explosionDetector.isFarAboveBaseline(best.loss()))
            .isPresent();
  }

  private Optional<TrainingOutcome> diverged(EvaluationResult result) {
    return diverged(tracker.iteration(), result.hasDiverged() ? result.loss() : lossAtEndOfCurve());
  }

  private Optional<TrainingOutcome> diverged(long iteration, double loss) {
    double rate = tracker.hyperparameters().learningRate();
    return Optional.of(
        new TrainingOutcome.Diverged(
            iteration, loss, rate, fallback.afterDivergence(tracker, iteration, loss)));
  }

  /** With two decimals. The error then names the loss that the chart shows. */
  private double lossAtEndOfCurve() {
    tracker.completeCurve();
    return Math.rint(tracker.reportedLoss() * 100) / 100;
  }

  @Override
  public void close() {
    fallback.close();
  }
}
