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
  private final ProgressTracker tally;
  private final EarlyStoppingMonitor earlyStopping;
  private final ExplosionDetector explosion;
  private final FallbackNetwork fallback;

  DivergenceMonitor(
      TrainingJob job, Network network, ProgressTracker tally, EarlyStoppingMonitor earlyStopping) {
    TrainingProgress from = job.startProgress();
    this.job = job;
    this.network = network;
    this.tally = tally;
    this.earlyStopping = earlyStopping;
    this.explosion =
        new ExplosionDetector(job.layout().target().guessingLoss(), from.lastLoss(), from.epoch());
    this.fallback = new FallbackNetwork(network, explosion);
  }

  ExplosionDetector explosion() {
    return explosion;
  }

  /** Takes the loss of a batch that the tally has not counted yet. */
  Optional<TrainingOutcome> checkLoss(double loss) {
    explosion.add(loss);
    fallback.batchDone(loss);
    return Double.isFinite(loss) ? Optional.empty() : diverged(tally.iteration() + 1, loss);
  }

  Optional<TrainingOutcome> checkCountedBatch() {
    return checkCurve(false);
  }

  /** Returns whether the state is fit for a checkpoint. */
  boolean roundDone() {
    fallback.roundDone(tally.iteration());
    return explosion.isCalm() || endsWithBestAnyway();
  }

  Optional<TrainingOutcome> checkEpoch() {
    // A ReLU can hide a NaN from the loss.
    if (!network.liveState().parameters().isFinite()) {
      return diverged(tally.iteration(), Double.NaN);
    }
    boolean lastChance =
        tally.epochsDone() + 1 >= tally.hyperparameters().epochs()
            && earlyStopping.kept().isEmpty();
    return checkCurve(lastChance);
  }

  Optional<TrainingOutcome> checkValidation(EvaluationResult result) {
    // An epoch of a tiny dataset can end within the spike of the first steps.
    boolean finiteCounts = tally.iteration() > ExplosionDetector.SPIKE && !endsWithBestAnyway();
    if (finiteCounts ? explosion.isConfirmedBy(result) : result.hasDiverged()) {
      return diverged(result);
    }
    double rate = tally.hyperparameters().learningRate();
    if (tally.epochsDone() == 0 && explosion.hasNotRecovered(tally.epoch(), result.loss(), rate)) {
      // The fallback may be one of the networks that only guess.
      return Optional.of(
          new TrainingOutcome.Diverged(
              tally.iteration(), lossAtEndOfCurve(), rate, Optional.empty()));
    }
    return Optional.empty();
  }

  Optional<TrainingOutcome> checkTest(EvaluationResult result) {
    return explosion.isConfirmedBy(result) ? diverged(result) : Optional.empty();
  }

  /** Called at the start and after each epoch, with the validation of the network if it has one. */
  void updateFallback(Optional<EvaluationResult> result) {
    FloatArray best = earlyStopping.bestParameters();
    if (best == null || fallback.hasRoomForMoments()) {
      fallback.offer(tally.iteration(), result);
    }
    if (best != null) {
      BestEpoch epoch = earlyStopping.best().orElseThrow();
      long since = (tally.epochsDone() - epoch.epoch()) * job.iterationsPerEpoch();
      fallback.borrow(tally.iteration() - tally.epoch().iterations() - since, epoch, best);
    }
  }

  void beforeNewLearningRate() {
    fallback.offer(tally.iteration(), Optional.empty());
  }

  private Optional<TrainingOutcome> checkCurve(boolean lastChance) {
    return explosion.hasExploded(lastChance) && !endsWithBestAnyway()
        ? diverged(tally.iteration(), lossAtEndOfCurve())
        : Optional.empty();
  }

  /** Early stopping then ends a finite explosion, and the run still succeeds with a good model. */
  private boolean endsWithBestAnyway() {
    return earlyStopping.canStopEarly()
        && earlyStopping
            .kept()
            .filter(best -> !explosion.isFarAboveGuessing(best.loss()))
            .isPresent();
  }

  private Optional<TrainingOutcome> diverged(EvaluationResult result) {
    return diverged(tally.iteration(), result.hasDiverged() ? result.loss() : lossAtEndOfCurve());
  }

  private Optional<TrainingOutcome> diverged(long at, double loss) {
    double rate = tally.hyperparameters().learningRate();
    return Optional.of(
        new TrainingOutcome.Diverged(at, loss, rate, fallback.asStateAfter(tally, at, loss)));
  }

  /** With two decimals. The error then names the loss that the chart shows. */
  private double lossAtEndOfCurve() {
    tally.completeCurve();
    return Math.rint(tally.reportedLoss() * 100) / 100;
  }

  @Override
  public void close() {
    fallback.close();
  }
}
