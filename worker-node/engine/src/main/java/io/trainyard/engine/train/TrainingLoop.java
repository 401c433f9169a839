package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.targets.EvaluationResult;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Runs one training on the calling thread. */
final class TrainingLoop implements RunningTraining {
  /**
   * Between epochs only the number of epochs can change, at the start of an epoch only the learning
   * rate, and within an epoch both. So a request has the same effect when it is applied again
   * before the same iteration.
   */
  private static final Set<SteerableHyperparameter> BETWEEN_EPOCHS =
      EnumSet.of(SteerableHyperparameter.EPOCHS);

  private static final Set<SteerableHyperparameter> AT_EPOCHS_START =
      EnumSet.of(SteerableHyperparameter.LEARNING_RATE);
  private static final Set<SteerableHyperparameter> WITHIN_EPOCH =
      EnumSet.allOf(SteerableHyperparameter.class);

  private final TrainingJob job;
  private final TrainingListener listener;
  private final SuspensionTimer stopSignal;
  private final PhaseTimer timer;
  private final Network network;
  private final HyperparameterUpdates updates;
  private final LearningRateSchedule schedule;
  private final WorkerShareLearner learner;
  private final RoundLearner rounds;
  private final SplitEvaluator splitEvaluator;
  private final LossCurve curve;
  private final Stopwatch epochWatch;
  private final double previousSeconds;
  private int epochsDone;
  private long iteration;
  private EpochProgress epochProgress;
  private double lastLoss;
  private long items;
  private @Nullable Score trainingScore;
  private Optional<EvaluationResult> validation;
  private final ValidationHistory validations;
  private final WorkerCounts workers;
  private final ExplosionDetector explosion;
  private final FallbackNetwork fallback;

  TrainingLoop(
      TrainingJob job,
      TrainingListener listener,
      StopSignal stop,
      SteeringSource steering,
      HelperWorkers helpers,
      LongSupplier ticker) {
    TrainingProgress from =
        job.resumeFrom().map(TrainingSnapshot::progress).orElse(TrainingProgress.NONE);
    this.job = job;
    this.listener = listener;
    this.stopSignal = new SuspensionTimer(stop, ticker);
    this.timer = new PhaseTimer(ticker);
    this.curve = new LossCurve(job.training().items(), job.hyperparameters().batchSize());
    this.updates =
        new HyperparameterUpdates(
            job.hyperparameters(), from.applied(), job.recordedSteering(), steering);
    this.network = Network.initialise(job.layout(), updates.hyperparameters());
    job.resumeFrom().map(TrainingSnapshot::network).ifPresent(this::restore);
    if (!network.isFast()) {
      listener.slowLayersUsed();
    }
    this.schedule =
        LearningRateSchedule.of(
            job.hyperparameters(), job.layout().model(), job.iterationsPerEpoch());
    this.learner = new WorkerShareLearner(network, job.training(), job.hyperparameters(), timer);
    this.rounds = new RoundLearner(network, learner, helpers, timer, ticker);
    this.splitEvaluator = new SplitEvaluator(network, listener, stopSignal, timer);
    this.epochWatch = new Stopwatch(ticker, from.epoch().seconds());
    this.previousSeconds = from.seconds();
    this.epochsDone = from.epochsDone();
    this.iteration = from.iteration();
    this.epochProgress = from.epoch();
    this.lastLoss = from.lastLoss();
    this.items = from.items();
    this.validation = from.validation();
    this.validations = new ValidationHistory(job);
    this.workers = new WorkerCounts(helpers, from.workers());
    this.explosion =
        new ExplosionDetector(job.layout().target().guessingLoss(), lastLoss, epochProgress);
    this.fallback = new FallbackNetwork(network, explosion);
  }

  private void restore(NetworkState state) {
    network.restore(state);
    state.release();
  }

  @Override
  public TrainingProgress progress() {
    return new TrainingProgress(
        epochsDone,
        iteration,
        epochProgress.withSeconds(epochWatch.seconds()),
        lastLoss,
        items,
        learningSeconds(),
        validation,
        validations.best(),
        updates.applied(),
        workers.changes(),
        validations.lastImprovement(),
        null);
  }

  @Override
  public Hyperparameters hyperparameters() {
    return updates.hyperparameters();
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public @Nullable FloatArray bestParameters() {
    return validations.bestParameters();
  }

  /** Releases the network unless the outcome has it. */
  TrainingOutcome run() throws IOException {
    boolean inUse = false;
    try (fallback) {
      updateFallback(epochProgress.iterations() == 0 ? validation : Optional.empty());
      Optional<TrainingOutcome> ended =
          job.resumeFrom().map(TrainingSnapshot::progress).flatMap(this::divergedBefore);
      TrainingOutcome outcome = ended.isPresent() ? ended.get() : runEpochs();
      inUse = !(outcome instanceof TrainingOutcome.Diverged);
      return outcome;
    } finally {
      if (!inUse) {
        network.release();
      }
    }
  }

  /** The worker can die after it has stored the kept network, and before the run has failed. */
  private Optional<TrainingOutcome> divergedBefore(TrainingProgress from) {
    return Optional.ofNullable(from.divergence())
        .map(
            cause ->
                new TrainingOutcome.Diverged(
                    cause.iteration(),
                    Double.parseDouble(cause.loss()),
                    hyperparameters().learningRate(),
                    Optional.of(
                        new TrainingOutcome.KeptNetwork(
                            new TrainingSnapshot(network.state(), from), cause.keptIteration()))));
  }

  private TrainingOutcome runEpochs() throws IOException {
    while (hasNextEpoch()) {
      Optional<TrainingOutcome> outcome = runEpoch();
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    int planned = hyperparameters().epochs();
    if (epochsDone < planned) {
      int improvement = Objects.requireNonNull(validations.lastImprovement());
      listener.stoppedEarly(
          new EarlyStopReport(
              epochsDone, planned, iteration, improvement, job.layout().target().metric()));
    }
    FloatArray best = validations.bestParameters();
    boolean isLast = validations.kept().filter(epoch -> epoch.epoch() < epochsDone).isEmpty();
    return best == null || isLast ? test() : testInsteadOfLast(best);
  }

  /** Leaves the tested parameters in the network, with the last moments and counts. */
  private TrainingOutcome testInsteadOfLast(FloatArray parameters) throws IOException {
    listener.lastStateEnds(this);
    FloatArray last = network.copyParameters();
    network.restoreParameters(parameters);
    TrainingOutcome outcome = test();
    if (outcome instanceof TrainingOutcome.Stopped) {
      // The state can be copied now, and must be the one before the test.
      network.restoreParameters(last);
    }
    last.release();
    return outcome;
  }

  private TrainingOutcome test() throws IOException {
    Optional<EvaluationResult> test = splitEvaluator.evaluate(job.test(), TrainingPhase.TEST);
    if (test.isEmpty()) {
      return new TrainingOutcome.Stopped(this);
    }
    if (explosion.isConfirmedBy(test.get())) {
      return diverged(iteration, test.get().loss());
    }
    return new TrainingOutcome.Finished(
        network,
        epochsDone,
        iteration,
        lastLoss,
        validation,
        validations.kept(),
        test.get(),
        items / Math.max(1e-9, learningSeconds()),
        hyperparameters(),
        workers.changes(),
        timer.times());
  }

  private TrainingOutcome diverged(long at, double loss) {
    int begun = Math.min(epochsDone + 1, hyperparameters().epochs());
    return new TrainingOutcome.Diverged(
        at,
        loss,
        hyperparameters().learningRate(),
        fallback.asStateAfter(begun, at, loss, updates.applied()));
  }

  private void updateFallback(Optional<EvaluationResult> result) {
    FloatArray best = validations.bestParameters();
    if (best == null || fallback.hasRoomForMoments()) {
      fallback.offer(iteration, result);
    }
    if (best != null) {
      BestEpoch epoch = validations.best().orElseThrow();
      long since = (epochsDone - epoch.epoch()) * job.iterationsPerEpoch();
      fallback.borrow(iteration - epochProgress.iterations() - since, epoch, best);
    }
  }

  private boolean hasNextEpoch() {
    applySteering(BETWEEN_EPOCHS);
    return epochsDone < hyperparameters().epochs() && !validations.isPatienceUsedUp(epochsDone);
  }

  /** Returns an outcome only if the training ended within the epoch. */
  private Optional<TrainingOutcome> runEpoch() throws IOException {
    if (epochProgress.iterations() < job.iterationsPerEpoch()) {
      Optional<TrainingOutcome> outcome = trainEpoch();
      if (outcome.isPresent()) {
        if (!curve.isComplete()) {
          reportPoint();
        }
        return outcome;
      }
    }
    // A ReLU can hide a NaN from the loss.
    if (!network.liveState().parameters().isFinite()) {
      return Optional.of(diverged(iteration, Double.NaN));
    }
    boolean lastChance =
        epochsDone + 1 >= hyperparameters().epochs() && validations.kept().isEmpty();
    return explosion.hasExploded(lastChance) && !endsWithBestAnyway()
        ? Optional.of(diverged(iteration, explosion.recentLoss()))
        : validate();
  }

  /** Early stopping then ends a finite explosion, and the run still succeeds with a good model. */
  private boolean endsWithBestAnyway() {
    return validations.lastImprovement() != null
        && validations
            .kept()
            .filter(best -> !explosion.isFarAboveGuessing(best.loss()))
            .isPresent();
  }

  private Optional<TrainingOutcome> validate() throws IOException {
    Optional<EvaluationResult> result = Optional.empty();
    if (job.validation().items() > 0) {
      result = splitEvaluator.evaluate(job.validation(), TrainingPhase.VALIDATE);
      if (result.isEmpty()) {
        return Optional.of(new TrainingOutcome.Stopped(this));
      }
      // An epoch of a tiny dataset can end within the spike of the first steps.
      boolean finiteCounts = iteration > ExplosionDetector.SPIKE && !endsWithBestAnyway();
      if (finiteCounts ? explosion.isConfirmedBy(result.get()) : result.get().hasDiverged()) {
        return Optional.of(diverged(iteration, result.get().loss()));
      }
    }
    finishEpoch(result);
    return Optional.empty();
  }

  private void finishEpoch(Optional<EvaluationResult> result) {
    double seconds = epochWatch.seconds();
    network.epochDone();
    epochsDone++;
    lastLoss = epochProgress.meanLoss();
    epochProgress = EpochProgress.NONE;
    epochWatch.reset();
    validation = result;
    result.ifPresent(now -> validations.add(epochsDone, now, network));
    updateFallback(result);
    boolean ends = validations.isPatienceUsedUp(epochsDone);
    listener.epochDone(
        new EpochReport(
            epochsDone,
            ends ? epochsDone : hyperparameters().epochs(),
            iteration,
            lastLoss,
            validation,
            seconds,
            job.training().items() / Math.max(1e-9, seconds)));
    listener.checkpointPossible(this, true);
  }

  private Optional<TrainingOutcome> trainEpoch() throws IOException {
    listener.phaseStarted(TrainingPhase.TRAIN);
    epochWatch.start();
    try (learner;
        rounds) {
      if (!skipLearned()) {
        return Optional.of(new TrainingOutcome.Stopped(this));
      }
      curve.startAt(epochWatch.seconds());
      while (epochProgress.iterations() < job.iterationsPerEpoch()) {
        if (isStopped()) {
          return Optional.of(new TrainingOutcome.Stopped(this));
        }
        applySteering(epochProgress.iterations() == 0 ? AT_EPOCHS_START : WITHIN_EPOCH);
        Optional<TrainingOutcome> outcome = trainRound();
        if (outcome.isPresent()) {
          return outcome;
        }
      }
    } finally {
      epochWatch.stop();
    }
    return Optional.empty();
  }

  /** Returns an outcome only if the training ended within the round. */
  private Optional<TrainingOutcome> trainRound() throws IOException {
    Optional<List<LearnedBatch>> learned = rounds.learn(nextRound(), this::isStoppedWithinRound);
    if (learned.isEmpty()) {
      return Optional.of(new TrainingOutcome.Stopped(this));
    }
    curve.roundEnded(learned.get(), epochWatch.seconds());
    for (int i = 0; i < learned.get().size(); i++) {
      LearnedBatch batch = learned.get().get(i);
      explosion.add(batch.loss());
      fallback.batchDone(batch.loss());
      if (!Double.isFinite(batch.loss())) {
        return Optional.of(diverged(iteration + 1, batch.loss()));
      }
      count(batch, learner.scoreAt(i));
      if (explosion.hasExploded(false) && !endsWithBestAnyway()) {
        return Optional.of(diverged(iteration, explosion.recentLoss()));
      }
    }
    fallback.roundDone(iteration);
    if (explosion.isCalm() || endsWithBestAnyway()) {
      listener.checkpointPossible(this, false);
    }
    return Optional.empty();
  }

  /** A round can take minutes, so each of its iterations must show that there is progress. */
  private boolean isStoppedWithinRound() {
    listener.stepDone(TrainingPhase.TRAIN);
    return isStopped();
  }

  private Round nextRound() {
    int shares = workers.ofNextRound(iteration);
    long left =
        Math.min(
            job.iterationsPerEpoch() - epochProgress.iterations(),
            updates.iterationsUntilRecorded(iteration + 1));
    long position = epochsDone * job.iterationsPerEpoch() + epochProgress.iterations();
    Hyperparameters now = hyperparameters();
    int length = RoundLength.of(job.layout(), now.batchSize(), shares);
    List<Double> rates =
        LongStream.range(position, position + Math.min(left, length))
            .mapToObj(at -> schedule.rate(now.learningRate(), at, now.epochs()))
            .toList();
    return new Round(epochsDone + 1, epochProgress.iterations(), shares, rates);
  }

  private boolean isStopped() {
    boolean stopRequested = stopSignal.isStopRequested();
    epochWatch.exclude(stopSignal.blockedNanos());
    return stopRequested;
  }

  private void applySteering(Set<SteerableHyperparameter> keys) {
    int begun = epochProgress.iterations() > 0 ? epochsDone + 1 : epochsDone;
    for (AppliedSteering steering : updates.applyDue(keys, iteration + 1, begun)) {
      if (steering.key() == SteerableHyperparameter.LEARNING_RATE) {
        fallback.offer(iteration, Optional.empty());
        network.setLearningRate(steering.value());
      }
      listener.steeringApplied(steering);
    }
  }

  private void count(LearnedBatch batch, @Nullable Score score) {
    iteration++;
    items += batch.items();
    epochProgress = epochProgress.plusBatch(batch.items(), batch.loss());
    trainingScore = score;
    curve.add(batch);
    listener.stepDone(TrainingPhase.TRAIN);
    if (curve.isDue(epochProgress.iterations(), totalIterations())) {
      reportPoint();
    }
  }

  private void reportPoint() {
    LossCurve.Point point = curve.takePoint();
    listener.iterationReported(
        new IterationReport(
            epochsDone + 1,
            hyperparameters().epochs(),
            iteration,
            totalIterations(),
            point.loss(),
            point.itemsPerSecond(),
            trainingScore,
            point.age()));
  }

  private long totalIterations() {
    int epochsToCome = hyperparameters().epochs() - epochsDone;
    return iteration - epochProgress.iterations() + epochsToCome * job.iterationsPerEpoch();
  }

  /**
   * Skips the items that a resumed training has already learned in this epoch.
   *
   * @return false if the training was stopped
   */
  private boolean skipLearned() throws IOException {
    return learner
        .seek(
            epochsDone + 1,
            epochProgress.items(),
            () -> {
              listener.stepDone(TrainingPhase.LOAD);
              return isStopped();
            })
        .isPresent();
  }

  private double learningSeconds() {
    return previousSeconds + timer.seconds(TrainingPhase.TRAIN) + timer.seconds(TrainingPhase.LOAD);
  }
}
