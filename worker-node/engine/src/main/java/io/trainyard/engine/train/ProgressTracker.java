package io.trainyard.engine.train;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.budget.BudgetClock;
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
   * Between epochs only the end of the training can change, at the start of an epoch only the
   * learning rate, and within an epoch both. So a request has the same effect when it is applied
   * again before the same iteration.
   */
  private static final Set<SteerableHyperparameter> BETWEEN_EPOCHS =
      EnumSet.of(SteerableHyperparameter.EPOCHS, SteerableHyperparameter.STOP);

  private static final Set<SteerableHyperparameter> AT_EPOCH_START =
      EnumSet.of(SteerableHyperparameter.LEARNING_RATE);
  private static final Set<SteerableHyperparameter> WITHIN_EPOCH =
      EnumSet.allOf(SteerableHyperparameter.class);

  private final TrainingListener listener;
  private final HyperparameterUpdates updates;
  private final EarlyStoppingMonitor earlyStopping;
  private final LossCurve curve;
  private final LearningRateSchedule rates;
  private final Optional<BudgetClock> budget;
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
      SteeringSource steering,
      Optional<BudgetClock> budget) {
    TrainingProgress from = job.startProgress();
    this.listener = listener;
    this.updates =
        new HyperparameterUpdates(
            job.hyperparameters(), from.applied(), job.recordedSteering(), steering);
    this.earlyStopping = earlyStopping;
    this.curve = curve;
    this.budget = budget;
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
        null,
        budget.map(BudgetClock::progress).orElse(null));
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
    int epochs = hyperparameters().epochs();
    double scheduled =
        clock()
            .map(time -> time.fractionAt(position) * epochs * curve.iterationsPerEpoch())
            .orElse((double) position);
    return rates.rate(hyperparameters().learningRate(), scheduled, epochs);
  }

  /** A user who steers the epochs takes over from the clock. */
  private Optional<BudgetClock> clock() {
    return budget.filter(time -> !updates.isSteered(SteerableHyperparameter.EPOCHS));
  }

  /** Returns the position at which the training is planned to end. */
  public long endPosition() {
    if (isStopped()) {
      // The out-of-fold predictions of folds exist only for whole epochs.
      boolean finishesEpoch = hyperparameters().folds() > 1 && epoch.iterations() > 0;
      return finishesEpoch ? (epochsDone + 1) * curve.iterationsPerEpoch() : position();
    }
    return clock()
        .map(BudgetClock::end)
        .orElse(hyperparameters().epochs() * curve.iterationsPerEpoch());
  }

  private boolean isStopped() {
    return updates.isSteered(SteerableHyperparameter.STOP);
  }

  /** With a time budget or a stop, the last of them can be incomplete. */
  private int plannedEpochs() {
    return (int) -Math.floorDiv(-endPosition(), curve.iterationsPerEpoch());
  }

  boolean isInLastPlannedEpoch() {
    return epochsDone + 1 >= plannedEpochs();
  }

  public long iterationsLeftInEpoch() {
    long left = curve.iterationsPerEpoch() - epoch.iterations();
    return isStopped() || clock().isPresent() ? Math.min(left, endPosition() - position()) : left;
  }

  /** Must be called before the batches of the round are added. */
  void roundDone(int batches) {
    budget.ifPresent(time -> time.roundDone(position() + batches));
  }

  void validationDone(double seconds, boolean helpersTrainedOn) {
    budget.ifPresent(time -> time.validationDone(seconds, helpersTrainedOn));
  }

  public long iterationsUntilSteering() {
    return updates.iterationsUntilRecorded(iteration + 1);
  }

  /** Applies a requested change of the number of epochs, and returns whether one is left. */
  public boolean hasNextEpoch() {
    var _ = applySteering(BETWEEN_EPOCHS);
    return epochsDone < plannedEpochs() && !earlyStopping.isPatienceUsedUp(epochsDone);
  }

  /** Applies a requested stop if no epoch has begun, and returns whether the training is over. */
  public boolean stopsBetweenEpochs() {
    if (epoch.iterations() > 0) {
      return false;
    }
    var _ = applySteering(EnumSet.of(SteerableHyperparameter.STOP));
    return isStopped();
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
            plannedEpochs(),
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
    return iteration + endPosition() - position();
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
            earlyStopping.isPatienceUsedUp(epochsDone) ? epochsDone : plannedEpochs(),
            iteration,
            lastLoss,
            validation,
            seconds,
            epochItems / Math.max(1e-9, seconds)));
  }

  /** Must be called after the last epoch. */
  public void reportIfStoppedEarly(ScoreMetric metric) {
    int planned = plannedEpochs();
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
        Math.min(epochsDone + 1, plannedEpochs()),
        divergedIteration + 1,
        updates.applied(),
        new TrainingProgress.Divergence(divergedIteration, Double.toString(loss), keptIteration),
        null);
  }
}
