package io.trainyard.engine.train;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.parallel.BatchMetrics;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the batches and epochs of a training, reports them to the listener, applies steering, and
 * decides whether another epoch follows. Not thread-safe.
 */
public final class ProgressTracker {
  /**
   * Between epochs only the number of epochs can change, at the start of an epoch only the learning
   * rate, and within an epoch both. So a request has the same effect when it is applied again
   * before the same iteration.
   */
  private static final Set<SteerableHyperparameter> BETWEEN_EPOCHS =
      EnumSet.of(SteerableHyperparameter.EPOCHS);

  private static final Set<SteerableHyperparameter> AT_EPOCH_START =
      EnumSet.of(SteerableHyperparameter.LEARNING_RATE);
  private static final Set<SteerableHyperparameter> WITHIN_EPOCH =
      EnumSet.allOf(SteerableHyperparameter.class);

  private final TrainingListener listener;
  private final HyperparameterUpdates updates;
  private final EarlyStoppingMonitor earlyStopping;
  private final LossCurve curve;
  private final LearningRateSchedule rates;
  private @Nullable NetworkSample unreportedSample;
  private int epochsDone;
  private long iteration;
  private EpochProgress epoch;
  private double lastLoss;
  private long items;
  private double reportedLoss;
  private Optional<EvaluationResult> validation;

  public ProgressTracker(
      TrainingJob job,
      EarlyStoppingMonitor earlyStopping,
      LossCurve curve,
      TrainingListener listener,
      SteeringSource steering) {
    TrainingProgress from = job.startProgress();
    this.listener = listener;
    this.updates =
        new HyperparameterUpdates(
            job.hyperparameters(), from.applied(), job.recordedSteering(), steering);
    this.earlyStopping = earlyStopping;
    this.curve = curve;
    this.rates =
        LearningRateSchedule.of(
            job.hyperparameters(), job.layout().model(), curve.iterationsPerEpoch());
    this.epochsDone = from.epochsDone();
    this.iteration = from.iteration();
    this.epoch = from.epoch();
    this.lastLoss = from.lastLoss();
    this.reportedLoss = from.lastLoss();
    this.items = from.items();
    this.validation = from.validation();
  }

  /** Returns the progress, given the training time of the current epoch and of all epochs. */
  public TrainingProgress progress(
      double epochSeconds, double seconds, List<WorkerCountChange> workers) {
    return new TrainingProgress(
        epochsDone,
        iteration,
        epoch.withSeconds(epochSeconds),
        lastLoss,
        items,
        seconds,
        validation,
        earlyStopping.best(),
        updates.applied(),
        workers,
        earlyStopping.lastImprovement(),
        null,
        null);
  }

  public Hyperparameters hyperparameters() {
    return updates.hyperparameters();
  }

  public int epochsDone() {
    return epochsDone;
  }

  public long iteration() {
    return iteration;
  }

  public EpochProgress epoch() {
    return epoch;
  }

  /**
   * Returns the position in the learning rate schedule. It differs from {@link #iteration} if this
   * training continues one whose epochs had another number of batches.
   */
  public long position() {
    return epochsDone * curve.iterationsPerEpoch() + epoch.iterations();
  }

  public double learningRateAt(long position) {
    return rates.rate(hyperparameters().learningRate(), position, hyperparameters().epochs());
  }

  boolean isInLastPlannedEpoch() {
    return epochsDone + 1 >= hyperparameters().epochs();
  }

  public long iterationsLeftInEpoch() {
    return curve.iterationsPerEpoch() - epoch.iterations();
  }

  public long iterationsUntilSteering() {
    return updates.iterationsUntilRecorded(iteration + 1);
  }

  /** Applies a requested change of the number of epochs, and returns whether one is left. */
  public boolean hasNextEpoch() {
    var unused = applySteering(BETWEEN_EPOCHS);
    return epochsDone < hyperparameters().epochs() && !earlyStopping.isPatienceUsedUp(epochsDone);
  }

  /** Applies the steering that is due before the next iteration, and returns it. */
  public List<AppliedSteering> applySteering() {
    return applySteering(epoch.iterations() == 0 ? AT_EPOCH_START : WITHIN_EPOCH);
  }

  private List<AppliedSteering> applySteering(Set<SteerableHyperparameter> keys) {
    int epochsBegun = epoch.iterations() > 0 ? epochsDone + 1 : epochsDone;
    List<AppliedSteering> applied = updates.applyDue(keys, iteration + 1, epochsBegun);
    applied.forEach(listener::steeringApplied);
    return applied;
  }

  /** A point of the curve has room for one sample. */
  boolean hasRoomForSample() {
    return unreportedSample == null;
  }

  /** Adds the statistics of the next batch, unless the next point already has some. */
  public void addSample(List<LayerStatistics> layers) {
    if (unreportedSample == null) {
      unreportedSample = new NetworkSample(iteration + 1, layers);
      listener.layersMeasured(unreportedSample);
    }
  }

  public void addBatch(BatchMetrics batch) {
    iteration++;
    items += batch.items();
    epoch = epoch.plusBatch(batch.items(), batch.loss());
    curve.add(batch);
    listener.batchDone(batch);
    listener.stepDone(TrainingPhase.TRAIN);
    if (curve.isDue(epoch.iterations(), totalIterations(), !hasRoomForSample())) {
      reportPoint();
    }
  }

  /** Reports the last point of a training that ends within an epoch. */
  public void completeCurve() {
    if (!curve.isComplete()) {
      reportPoint();
    }
  }

  /** Returns the loss of the curve's latest point. */
  double reportedLoss() {
    return reportedLoss;
  }

  private void reportPoint() {
    LossCurve.Point point = curve.takePoint();
    reportedLoss = point.loss();
    listener.iterationReported(
        new IterationReport(
            epochsDone + 1,
            hyperparameters().epochs(),
            iteration,
            totalIterations(),
            point.loss(),
            point.itemsPerSecond(),
            point.score(),
            point.age(),
            learningRateAt(position() - 1),
            unreportedSample));
    unreportedSample = null;
  }

  private long totalIterations() {
    int remainingEpochs = hyperparameters().epochs() - epochsDone;
    return iteration - epoch.iterations() + remainingEpochs * curve.iterationsPerEpoch();
  }

  /** Must be called after the epoch's validation, before the next training step. */
  public void endEpoch(Optional<EvaluationResult> result, double seconds) {
    long epochItems = epoch.items();
    epochsDone++;
    lastLoss = epoch.meanLoss();
    epoch = EpochProgress.NONE;
    validation = result;
    result.ifPresent(now -> earlyStopping.add(epochsDone, now));
    listener.epochDone(
        new EpochReport(
            epochsDone,
            earlyStopping.isPatienceUsedUp(epochsDone) ? epochsDone : hyperparameters().epochs(),
            iteration,
            lastLoss,
            validation,
            seconds,
            epochItems / Math.max(1e-9, seconds)));
  }

  /** Must be called after the last epoch. */
  public void reportIfStoppedEarly(ScoreMetric metric) {
    int planned = hyperparameters().epochs();
    if (epochsDone < planned) {
      int improvement = Objects.requireNonNull(earlyStopping.lastImprovement());
      listener.stoppedEarly(
          new EarlyStopReport(epochsDone, planned, iteration, improvement, metric));
    }
  }

  /**
   * Returns the progress of the network that a diverged training keeps. It counts one iteration
   * more than the training ran, so that its checkpoint becomes the newest.
   */
  public TrainingProgress afterDivergence(long divergedIteration, double loss, long keptIteration) {
    return TrainingProgress.atEndOfEpoch(
        Math.min(epochsDone + 1, hyperparameters().epochs()),
        divergedIteration + 1,
        updates.applied(),
        new TrainingProgress.Divergence(divergedIteration, Double.toString(loss), keptIteration),
        null);
  }
}
