package io.trainyard.engine.train;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.budget.BudgetProgress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The counters and scores of a training, as checkpoints store them in JSON. With the parameters and
 * the optimizer's state, they are enough to resume as if the training had never stopped. An epoch
 * is done only once it has been validated.
 *
 * @param epochsDone the number of epochs that were trained and validated
 * @param iteration the number of batches trained on
 * @param epoch the progress within the current epoch, {@code epochsDone + 1}
 * @param lastLoss the mean training loss of the last finished epoch; 0 before the first
 * @param items the number of items trained on, over all epochs
 * @param seconds the time spent on loading and training, over all attempts
 * @param validation the last finished epoch's result; empty if there is none
 * @param best the best epoch so far
 * @param applied the last steering of each hyperparameter
 * @param workers each change of the number of workers; empty if it was always one
 * @param lastImprovement the epoch in which the validation score last improved; null without early
 *     stopping
 * @param divergence null unless this is the network that a diverged training has kept
 * @param inheritedEpoch the epoch of the parameters that this training continues; null after its
 *     start, and if a best epoch is known
 * @param budget null unless the training has a time budget
 */
public record TrainingProgress(
    int epochsDone,
    long iteration,
    EpochProgress epoch,
    double lastLoss,
    long items,
    double seconds,
    Optional<EvaluationResult> validation,
    Optional<BestEpoch> best,
    List<AppliedSteering> applied,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WorkerCountChange> workers,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer lastImprovement,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Divergence divergence,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer inheritedEpoch,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BudgetProgress budget) {

  public static final TrainingProgress NONE = atEndOfEpoch(0, 0, null);

  /**
   * The record of a divergence, with which a resumed training ends in the same way.
   *
   * @param loss the loss as text, because JSON has no NaN
   * @param keptIteration the iteration after which the network had the kept parameters
   */
  public record Divergence(long iteration, String loss, long keptIteration) {
    public Divergence {
      loss = Double.valueOf(loss).toString();
    }
  }

  public TrainingProgress {
    applied = List.copyOf(applied);
    // Checkpoints of earlier versions lack this field.
    workers = workers == null ? List.of() : List.copyOf(workers);
    if (epochsDone < 0 || iteration < epoch.iterations() || items < epoch.items()) {
      throw new IllegalArgumentException(
          epochsDone
              + " epochs, "
              + iteration
              + " iterations and "
              + items
              + " items, of which "
              + epoch);
    }
    if (!Double.isFinite(lastLoss) || !(seconds >= 0 && seconds < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException("a loss of " + lastLoss + " in " + seconds + " seconds");
    }
    if (applied.stream().map(AppliedSteering::key).distinct().count() < applied.size()) {
      throw new IllegalArgumentException("a setting is steered twice: " + applied);
    }
    if (lastImprovement != null && (lastImprovement < 1 || lastImprovement > epochsDone)) {
      throw new IllegalArgumentException(
          "an improvement in epoch " + lastImprovement + " after " + epochsDone + " epochs");
    }
    if (inheritedEpoch != null && (inheritedEpoch < 1 || inheritedEpoch > epochsDone)) {
      throw new IllegalArgumentException(
          "a network of epoch " + inheritedEpoch + " after " + epochsDone + " epochs");
    }
    for (AppliedSteering steering : applied) {
      if (steering.iteration() > iteration + 1) {
        throw new IllegalArgumentException("steered later than iteration " + iteration);
      }
    }
  }

  /** Returns the progress of another training's network, of which only the counts are known. */
  public static TrainingProgress atEndOfEpoch(
      int epochsDone, long iteration, @Nullable Integer inheritedEpoch) {
    return atEndOfEpoch(epochsDone, iteration, List.of(), null, inheritedEpoch);
  }

  static TrainingProgress atEndOfEpoch(
      int epochsDone,
      long iteration,
      List<AppliedSteering> applied,
      @Nullable Divergence divergence,
      @Nullable Integer inheritedEpoch) {
    return new TrainingProgress(
        epochsDone,
        iteration,
        EpochProgress.NONE,
        0,
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        applied,
        List.of(),
        null,
        divergence,
        inheritedEpoch,
        null);
  }

  /**
   * Returns the progress with which a new run continues this one with its own hyperparameters. The
   * new run keeps the best epoch, and finishes an epoch that has begun.
   */
  public TrainingProgress forNewTraining() {
    boolean withinEpoch = epoch.iterations() > 0;
    return new TrainingProgress(
        epochsDone,
        iteration,
        epoch,
        withinEpoch ? lastLoss : 0,
        withinEpoch ? items : 0,
        withinEpoch ? seconds : 0,
        withinEpoch ? validation : Optional.empty(),
        best,
        List.of(),
        withinEpoch ? workers : List.of(),
        null,
        null,
        null,
        null);
  }

  /** Drops the details of the validation, so that the progress of many folds stays small. */
  public TrainingProgress withoutDetails() {
    return new TrainingProgress(
        epochsDone,
        iteration,
        epoch,
        lastLoss,
        items,
        seconds,
        validation.map(EvaluationResult::withoutDetails),
        best,
        applied,
        workers,
        lastImprovement,
        divergence,
        inheritedEpoch,
        budget);
  }

  public double itemsPerSecond() {
    return items / Math.max(1e-9, seconds);
  }

  /** Returns whether it is the start of a training that continues another after a whole epoch. */
  boolean continuesAnotherTraining() {
    return iteration > 0 && items == 0;
  }

  /** Returns the submitted hyperparameters with the steering so far. */
  public Hyperparameters effectiveHyperparameters(Hyperparameters submitted) {
    Hyperparameters steered = submitted;
    for (AppliedSteering steering : applied) {
      steered = steering.key().withValue(steered, steering.value());
    }
    return steered;
  }
}
