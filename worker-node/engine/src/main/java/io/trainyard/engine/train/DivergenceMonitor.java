package io.trainyard.engine.train;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import java.util.Optional;

/**
 * Decides whether a training has diverged: its loss or parameters are no longer finite, or the
 * {@link ExplosionDetector} finds that the loss has exploded. A check returns an outcome only if
 * the training must end, and that outcome has the {@link FallbackNetwork}. Not thread-safe.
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

  /** Checks the loss of a batch before the {@link ProgressTracker} counts it. */
  Optional<TrainingOutcome> checkLoss(double loss) {
    explosionDetector.add(loss);
    fallback.batchDone(loss);
    return Double.isFinite(loss) ? Optional.empty() : diverged(tracker.iteration() + 1, loss);
  }

  /** Checks for an explosion after the {@link ProgressTracker} has counted the batch. */
  Optional<TrainingOutcome> checkCountedBatch() {
    return checkCurve(false);
  }

  /** Updates the fallback, and returns whether the network is healthy enough for a checkpoint. */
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
    // An epoch of a tiny dataset can end within the loss spike of the first steps.
    boolean finiteLossCounts =
        tracker.iteration() > ExplosionDetector.SPIKE_ITERATIONS && !endsWithBestAnyway();
    if (finiteLossCounts ? explosionDetector.isConfirmedBy(result) : result.hasDiverged()) {
      return diverged(result);
    }
    double rate = tracker.hyperparameters().learningRate();
    if (tracker.epochsDone() == 0
        && explosionDetector.hasNotRecovered(tracker.epoch(), result.loss(), rate)) {
      // No network is kept, because the fallback may itself be no better than the baseline.
      return Optional.of(
          new TrainingOutcome.Diverged(
              tracker.iteration(), lossAtEndOfCurve(), rate, Optional.empty()));
    }
    return Optional.empty();
  }

  Optional<TrainingOutcome> checkTest(EvaluationResult result) {
    return explosionDetector.isConfirmedBy(result) ? diverged(result) : Optional.empty();
  }

  /**
   * Offers the current network and the best epoch's as the fallback. The loop calls it at the start
   * and after each epoch, with the current network's validation result if there is one.
   */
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

  /**
   * Returns whether early stopping has a good network. It then ends a finite explosion by itself,
   * and the run still succeeds.
   */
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

  /**
   * Returns the loss of the curve's last point with two decimals, so that the error message names
   * the loss that the chart shows.
   */
  private double lossAtEndOfCurve() {
    tracker.completeCurve();
    return Math.rint(tracker.reportedLoss() * 100) / 100;
  }

  @Override
  public void close() {
    fallback.close();
  }
}
