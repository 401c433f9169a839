package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.TrainingListener.Warning;
import io.trainyard.engine.train.adaptive.AdaptiveTrainer;
import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.RoundTrainer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Trains one network on the calling thread: it runs the epochs, validates after each, offers
 * checkpoints, and tests at the end.
 *
 * <p>A training step takes this path:
 *
 * <ol>
 *   <li>{@link Rounds} plans the next {@link Round} with its learning rates. On one computer, a
 *       round is a single batch.
 *   <li>{@link RoundTrainer} trains the round. With {@code --workers}, it gives each worker a part
 *       of every batch and averages their parameters. If other computers help without that option,
 *       {@link AdaptiveTrainer} is used instead.
 *   <li>{@link BatchTrainer} loads and augments the batch.
 *   <li>{@link Network#trainStep} computes the forward pass, the loss, the backward pass and the
 *       optimizer's update.
 *   <li>{@link #trainRound} checks the loss for divergence and reports it.
 * </ol>
 *
 * <p>A private method that returns an optional {@link TrainingOutcome} returns empty as long as the
 * training goes on.
 */
public final class TrainingLoop implements RunningTraining {
  private final TrainingJob job;
  private final TrainingListener listener;
  private final SuspensionTimer stopSignal;
  private final PhaseTimer timer;
  private final Network network;
  private final ProgressTracker tracker;
  private final Rounds rounds;
  private final HeldOutEvaluator evaluator;
  private final LossCurve curve;
  private final Stopwatch epochWatch;
  private final EarlyStoppingMonitor earlyStopping;
  private final DivergenceMonitor divergence;

  /** How long helpers trained on this epoch while the owner validated the previous one. */
  private long headStartNanos;

  private double headStartSeconds;

  public TrainingLoop(
      TrainingJob job,
      TrainingListener listener,
      StopSignal stop,
      SteeringSource steering,
      HelperWorkers helpers,
      LongSupplier ticker) {
    TrainingProgress from = job.startProgress();
    this.job = job;
    this.listener = listener;
    this.stopSignal = new SuspensionTimer(stop, ticker);
    this.timer = new PhaseTimer(ticker);
    this.curve = new LossCurve(job.training().items(), job.hyperparameters().batchSize());
    this.network =
        job.networks().create(job.layout(), from.effectiveHyperparameters(job.hyperparameters()));
    job.resumeFrom().map(TrainingSnapshot::network).ifPresent(this::restore);
    if (!network.isFast()) {
      listener.warn(Warning.SLOW_LAYERS);
    }
    this.evaluator = new HeldOutEvaluator(job, network, listener, stopSignal, timer);
    this.epochWatch = new Stopwatch(stopSignal::activeNanos, from.epoch().seconds());
    this.earlyStopping = new EarlyStoppingMonitor(job, network);
    this.tracker =
        new ProgressTracker(
            job, earlyStopping, curve, listener, steering, job.startClock(stopSignal::activeNanos));
    this.rounds = new Rounds(job, network, tracker, listener, helpers, timer, ticker);
    this.divergence = new DivergenceMonitor(job, network, tracker, earlyStopping);
  }

  private void restore(NetworkState state) {
    network.restore(state);
    state.release();
  }

  @Override
  public TrainingProgress progress() {
    double seconds = job.startProgress().seconds() + rounds.busySeconds() + headStartSeconds;
    return tracker.progress(epochWatch.seconds(), seconds, rounds.workerChanges());
  }

  @Override
  public Hyperparameters hyperparameters() {
    return tracker.hyperparameters();
  }

  @Override
  public TrainingSnapshot copyState() {
    return new TrainingSnapshot(
        network.copyState(), progress(), earlyStopping.bestParameters(), null);
  }

  @Override
  public void release() {
    network.release();
  }

  public ExplosionDetector explosionDetector() {
    return divergence.explosionDetector();
  }

  public Network network() {
    return network;
  }

  /** Trains all epochs. The outcome owns the network, so the caller must release it. */
  TrainingOutcome run() throws IOException {
    return run(this::runEpochs);
  }

  /**
   * Trains one fold of a cross-validation until the stop signal ends it. Early stopping and the
   * test are left to the caller, who sees all folds.
   */
  public TrainingOutcome runUntilStopped() throws IOException {
    return run(() -> {
      Optional<TrainingOutcome> outcome = Optional.empty();
      while (outcome.isEmpty() && !stopSignal.isStopRequested()) {
        outcome = runEpoch();
      }
      return outcome.orElse(stopped());
    });
  }

  private TrainingOutcome run(PhaseTimer.Work<TrainingOutcome> epochs) throws IOException {
    TrainingProgress from = job.startProgress();
    TrainingProgress.Divergence before = from.divergence();
    boolean inUse = false;
    try (divergence;
        rounds) {
      divergence.updateFallback(
          from.epoch().iterations() == 0 ? from.validation() : Optional.empty());
      TrainingOutcome outcome =
          before == null
              ? (validateInitialNetwork() ? epochs.run() : stopped())
              : TrainingOutcome.Diverged.again(
                  before,
                  hyperparameters().learningRate(),
                  new TrainingSnapshot(network.copyState(), from, null, null));
      inUse = !(outcome instanceof TrainingOutcome.Diverged);
      return outcome;
    } finally {
      if (!inUse) {
        network.release();
      }
    }
  }

  private TrainingOutcome runEpochs() throws IOException {
    while (tracker.hasNextEpoch()) {
      Optional<TrainingOutcome> outcome = runEpoch();
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    tracker.reportIfStoppedEarly(job.layout().target().metric());
    return testModel();
  }

  private Optional<TrainingOutcome> runEpoch() throws IOException {
    if (tracker.iterationsLeftInEpoch() > 0) {
      Optional<TrainingOutcome> outcome = trainEpoch();
      tracker.completeCurve();
      if (outcome.isPresent()) {
        return outcome;
      }
    }
    Optional<TrainingOutcome> diverged = divergence.checkEpoch();
    return diverged.isPresent() ? diverged : validate();
  }

  private Optional<TrainingOutcome> trainEpoch() throws IOException {
    listener.phaseStarted(TrainingPhase.TRAIN);
    epochWatch.start();
    try {
      if (!skipTrainedItems()) {
        return Optional.of(stopped());
      }
      curve.startAt(epochWatch.seconds());
      epochWatch.include(headStartNanos);
      while (tracker.iterationsLeftInEpoch() > 0) {
        if (stopSignal.isStopRequested()) {
          return Optional.of(stopped());
        }
        applySteering();
        if (tracker.iterationsLeftInEpoch() == 0) {
          break;
        }
        Optional<TrainingOutcome> outcome = trainRound();
        if (outcome.isPresent()) {
          return outcome;
        }
      }
    } finally {
      rounds.endEpoch();
      epochWatch.stop();
    }
    return Optional.empty();
  }

  private Optional<TrainingOutcome> trainRound() throws IOException {
    Optional<List<BatchMetrics>> trained = rounds.trainNext(this::isStoppedWithinRound);
    if (trained.isEmpty()) {
      return Optional.of(stopped());
    }
    curve.roundEnded(trained.get(), epochWatch.seconds(), rounds.isAdaptive());
    tracker.roundDone(trained.get().size());
    for (BatchMetrics batch : trained.get()) {
      Optional<TrainingOutcome> diverged = divergence.checkLoss(batch.loss());
      if (diverged.isEmpty()) {
        tracker.addBatch(batch);
        diverged = divergence.checkCountedBatch();
      }
      if (diverged.isPresent()) {
        return diverged;
      }
    }
    if (divergence.roundDone()) {
      listener.checkpointPossible(this, false);
    }
    return Optional.empty();
  }

  private void applySteering() {
    for (AppliedSteering steering : tracker.applySteering()) {
      if (steering.key() == SteerableHyperparameter.LEARNING_RATE) {
        divergence.beforeNewLearningRate();
        network.setLearningRate(steering.value());
      }
    }
  }

  private boolean skipTrainedItems() throws IOException {
    return rounds.skipTrainedItems(() -> {
      listener.stepDone(TrainingPhase.LOAD);
      return stopSignal.isStopRequested();
    });
  }

  /**
   * If this training continues an earlier one, validates the starting network, so that early
   * stopping has a score to compare with. Returns false if the training was stopped.
   */
  private boolean validateInitialNetwork() throws IOException {
    Optional<Integer> epoch = job.epochToBeat();
    if (epoch.isEmpty()) {
      return true;
    }
    Optional<EvaluationResult> result = evaluator.validateInitialNetwork();
    if (result.isPresent()) {
      if (!result.get().hasDiverged()) {
        earlyStopping.offer(epoch.get(), result.get());
        divergence.updateFallback(result);
      }
      listener.initialValidationDone(epoch.get());
    }
    return result.isPresent();
  }

  private Optional<TrainingOutcome> validate() throws IOException {
    Optional<EvaluationResult> result = Optional.empty();
    if (job.validation().items() > 0) {
      result = validateBesideHelpers();
      if (result.isEmpty()) {
        return Optional.of(stopped());
      }
      Optional<TrainingOutcome> diverged = divergence.checkValidation(result.get());
      if (diverged.isPresent()) {
        return diverged;
      }
    }
    finishEpoch(result);
    return Optional.empty();
  }

  /** Meanwhile, helpers start the next epoch, or predict the test items after the last one. */
  private Optional<EvaluationResult> validateBesideHelpers() throws IOException {
    boolean isLast = tracker.isInLastPlannedEpoch();
    if (isLast && !job.keepsBest()) {
      rounds.end(network.liveState().parameters(), tracker.epochsDone() + 1);
    }
    boolean continues = rounds.continuesDuringValidation();
    Optional<EvaluationResult> result =
        evaluator.validateEpoch(isLast, continues ? rounds::serveDuringValidation : null);
    headStartNanos = continues ? evaluator.lastValidationNanos() : 0;
    headStartSeconds += headStartNanos / 1e9;
    tracker.validationDone(evaluator.lastValidationNanos() / 1e9, continues);
    return result;
  }

  private void finishEpoch(Optional<EvaluationResult> result) {
    double seconds = epochWatch.seconds();
    network.epochDone();
    epochWatch.reset();
    tracker.endEpoch(result, seconds);
    divergence.updateFallback(result);
    listener.checkpointPossible(this, true);
  }

  /** Tests the network of the best epoch if the job keeps it, and otherwise the last network. */
  private TrainingOutcome testModel() throws IOException {
    FloatArray best = earlyStopping.bestParameters();
    boolean isLast =
        earlyStopping.modelEpoch().filter(epoch -> epoch.epoch() < tracker.epochsDone()).isEmpty();
    if (best == null || isLast) {
      rounds.end(network.liveState().parameters(), tracker.epochsDone());
      return test();
    }
    rounds.end(best, tracker.epochsDone());
    return testBestEpoch(best);
  }

  /** Tests the best epoch's parameters. The optimizer keeps its state from the last epoch. */
  private TrainingOutcome testBestEpoch(FloatArray parameters) throws IOException {
    listener.beforeBestEpochRestored(this);
    evaluator.discardValidationPredictions();
    FloatArray last = network.copyParameters();
    network.restoreParameters(parameters);
    TrainingOutcome outcome = test();
    if (outcome instanceof TrainingOutcome.Stopped) {
      // A stopped training may be checkpointed, and must resume from its last parameters.
      network.restoreParameters(last);
    }
    last.release();
    return outcome;
  }

  private TrainingOutcome test() throws IOException {
    Optional<EvaluationResult> test = evaluator.test(rounds.testPredictions());
    if (test.isEmpty()) {
      return stopped();
    }
    Optional<TrainingOutcome> diverged = divergence.checkTest(test.get());
    if (diverged.isPresent()) {
      return diverged.get();
    }
    return evaluator.predictions().map(heldOut -> finished(test.get(), heldOut)).orElse(stopped());
  }

  private TrainingOutcome finished(EvaluationResult test, List<HeldOutPrediction> heldOut) {
    TrainingProgress end = progress();
    return new TrainingOutcome.Finished(
        List.of(network),
        end.epochsDone(),
        end.iteration(),
        end.lastLoss(),
        end.validation(),
        earlyStopping.modelEpoch(),
        earlyStopping.modelEpoch().map(BestEpoch::epoch).orElse(end.epochsDone()),
        test,
        end.itemsPerSecond(),
        hyperparameters(),
        rounds.workerChanges(),
        timer.times(),
        heldOut,
        List.of());
  }

  /** Also reports progress, because a round with helpers can take minutes and is no hang. */
  private boolean isStoppedWithinRound() {
    listener.stepDone(TrainingPhase.TRAIN);
    return stopSignal.isStopRequested();
  }

  private TrainingOutcome stopped() {
    return new TrainingOutcome.Stopped(this);
  }
}
