package io.trainyard.engine.train;

import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.probe.ProbeSchedule;
import io.trainyard.engine.train.TrainingListener.Warning;
import io.trainyard.engine.train.adaptive.AdaptiveHelpers;
import io.trainyard.engine.train.adaptive.AdaptiveTrainer;
import io.trainyard.engine.train.merging.LargeSteps;
import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.RoundScaling;
import io.trainyard.engine.train.parallel.RoundTrainer;
import io.trainyard.engine.train.parallel.WorkerCountHistory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Trains the next round of a {@link TrainingLoop}: one batch on a single computer, a round of local
 * SGD with {@code --workers}, or a task beside adaptive helpers. Not thread-safe.
 */
final class Rounds implements AutoCloseable {
  private final TrainingJob job;
  private final Network network;
  private final ProgressTracker tracker;
  private final TrainingListener listener;
  private final WorkerCountHistory workerCounts;
  private final ProbeSchedule probes;
  private final BatchTrainer batchTrainer;
  private final RoundTrainer roundTrainer;
  private final Optional<AdaptiveHelpers> helpers;
  private final Optional<AdaptiveTrainer> adaptive;
  private int lastBatches = 1;

  Rounds(
      TrainingJob job,
      Network network,
      ProgressTracker tracker,
      TrainingListener listener,
      HelperWorkers workers,
      PhaseTimer timer,
      LongSupplier ticker) {
    BatchTrainer batches = new BatchTrainer(network, job.training(), job.hyperparameters(), timer);
    TrainingProgress from = job.startProgress();
    this.job = job;
    this.network = network;
    this.tracker = tracker;
    this.listener = listener;
    this.workerCounts = new WorkerCountHistory(workers, from.workers());
    this.probes =
        new ProbeSchedule(
            network.rows(),
            job.hyperparameters().batchSize(),
            from.iteration(),
            from.continuesAnotherTraining());
    this.batchTrainer = batches;
    this.roundTrainer = new RoundTrainer(network, batches, workers, timer, ticker);
    this.helpers = workers.adaptive();
    this.adaptive =
        helpers.map(
            free -> new AdaptiveTrainer(job, network, tracker, batches, free, timer, ticker));
  }

  /** Returns the metrics of each batch, or empty if the training was stopped. */
  Optional<List<BatchMetrics>> trainNext(BooleanSupplier stopped) throws IOException {
    Optional<AdaptiveTrainer> shared = adaptive.filter(AdaptiveTrainer::isShared);
    Optional<List<BatchMetrics>> trained =
        shared.isPresent() ? trainShared(shared.get(), stopped) : trainRound(stopped);
    if (trained.isPresent()) {
      lastBatches = trained.get().size();
      batchTrainer.takeStatistics().ifPresent(tracker::addSample);
    }
    return trained;
  }

  private Optional<List<BatchMetrics>> trainShared(AdaptiveTrainer shared, BooleanSupplier stopped)
      throws IOException {
    workerCounts.record(tracker.iteration(), shared.workerCount());
    measureIfDue(lastBatches);
    return shared.train(maxRoundIterations(), stopped);
  }

  private Optional<List<BatchMetrics>> trainRound(BooleanSupplier stopped) throws IOException {
    int shards = workerCounts.chooseForNextRound(tracker.iteration());
    RoundScaling scaling = RoundScaling.of(job.layout(), job.hyperparameters(), shards);
    boolean gradients = takesLargeStep(shards);
    scaling = gradients ? new RoundScaling(scaling.iterations(), 1, 1) : scaling;
    Round round = plan(shards, scaling, gradients);
    measureIfDue(round.iterations());
    double before = busySeconds();
    Optional<List<BatchMetrics>> trained = roundTrainer.train(round, scaling.outerRate(), stopped);
    long nanos = Math.round((busySeconds() - before) * 1e9);
    helpers.ifPresent(free -> free.wholeBatchTrained(nanos, /* shared= */ false));
    return trained;
  }

  /** A large step starts from the parameters before its round, so they must be initialised. */
  private boolean takesLargeStep(int shards) {
    return network.isFast()
        && !network.needsInitFromData()
        && LargeSteps.suitFixedWorkers(job.layout(), job.hyperparameters(), shards);
  }

  /** Chooses the iterations of the next round, and the learning rate of each. */
  private Round plan(int shards, RoundScaling scaling, boolean gradients) {
    long position = tracker.position();
    long perEpoch = job.iterationsPerEpoch();
    List<Double> learningRates =
        LongStream.range(position, position + Math.min(maxRoundIterations(), scaling.iterations()))
            .mapToObj(at -> scaling.rateFactor() * tracker.learningRateAt(at))
            .toList();
    return new Round(
        Math.toIntExact(position / perEpoch + 1),
        position % perEpoch,
        shards,
        learningRates,
        gradients);
  }

  /** A round ends with its epoch at the latest, or where recorded steering must be replayed. */
  private long maxRoundIterations() {
    return Math.min(tracker.iterationsLeftInEpoch(), tracker.iterationsUntilSteering());
  }

  /** Must be called once for each round. */
  private void measureIfDue(int iterations) {
    boolean due = probes.advanceTo(tracker.iteration() + iterations);
    if (due && tracker.hasRoomForSample() && listener.wantsLayerStatistics()) {
      batchTrainer.measureNextStep(() -> listener.warn(Warning.NO_LAYER_STATISTICS));
    }
  }

  /** Skips the items of this epoch that were trained on before a resume; false if stopped. */
  boolean skipTrainedItems(BooleanSupplier stopped) throws IOException {
    return batchTrainer
        .seek(tracker.epochsDone() + 1, tracker.epoch().items(), stopped)
        .isPresent();
  }

  /** Returns whether helpers train on while the owner validates. */
  boolean continuesDuringValidation() {
    return !tracker.isInLastPlannedEpoch() && isAdaptive();
  }

  boolean isAdaptive() {
    return adaptive.filter(AdaptiveTrainer::isInUse).isPresent();
  }

  void serveDuringValidation() {
    adaptive.ifPresent(AdaptiveTrainer::serveDuringValidation);
  }

  /** Tells the helpers which parameters become the model, after so many epochs. */
  void end(FloatArray modelParameters, int epochs) {
    close();
    helpers.ifPresent(free -> free.trainingEnded(modelParameters, epochs));
  }

  KnownPredictions testPredictions() {
    return helpers.map(AdaptiveHelpers::testPredictions).orElse(KnownPredictions.NONE);
  }

  double busySeconds() {
    return batchTrainer.busySeconds();
  }

  List<WorkerCountChange> workerChanges() {
    return workerCounts.changes();
  }

  /** Frees what only the training of an epoch needs, to make room for its validation. */
  void endEpoch() {
    batchTrainer.close();
    roundTrainer.close();
  }

  @Override
  public void close() {
    adaptive.ifPresent(AdaptiveTrainer::close);
  }
}
