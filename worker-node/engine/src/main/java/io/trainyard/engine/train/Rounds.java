package io.trainyard.engine.train;

import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.TrainingListener.Warning;
import io.trainyard.engine.train.adaptive.AdaptiveHelpers;
import io.trainyard.engine.train.adaptive.AdaptiveTrainer;
import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.RoundTrainer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Trains the next round of a {@link TrainingLoop}: one batch on a single computer, a round of local
 * SGD with {@code --workers}, or a task beside adaptive helpers. Not thread-safe.
 */
final class Rounds implements AutoCloseable {
  private final ProgressTracker tracker;
  private final TrainingListener listener;
  private final RoundSchedule schedule;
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
    this.tracker = tracker;
    this.listener = listener;
    this.schedule = new RoundSchedule(job, tracker, workers, network);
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
    schedule.recordWorkers(shared.workerCount());
    measureIfDue(lastBatches);
    return shared.train(schedule.maxRoundIterations(), stopped);
  }

  private Optional<List<BatchMetrics>> trainRound(BooleanSupplier stopped) throws IOException {
    Round round = schedule.next();
    measureIfDue(round.iterations());
    double before = busySeconds();
    float outerRate = schedule.scaling(round.shardCount()).outerRate();
    Optional<List<BatchMetrics>> trained = roundTrainer.train(round, outerRate, stopped);
    long nanos = Math.round((busySeconds() - before) * 1e9);
    helpers.ifPresent(free -> free.wholeBatchTrained(nanos, /* shared= */ false));
    return trained;
  }

  private void measureIfDue(int iterations) {
    if (schedule.isMeasured(iterations) && listener.wantsLayerStatistics()) {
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
    return schedule.workerChanges();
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
