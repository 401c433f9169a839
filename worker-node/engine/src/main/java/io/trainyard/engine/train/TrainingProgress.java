package io.trainyard.engine.train;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.targets.EvaluationResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a training. Together with the network's parameters and updater state it is enough
 * to resume as if the training had never stopped. An epoch is done once it has been validated; a
 * training that stops before that is still in the epoch, with all of its iterations.
 *
 * @param epochsDone epochs learned and validated
 * @param iteration batches learned, over all epochs
 * @param epoch progress within the current epoch, {@code epochsDone + 1}
 * @param lastLoss mean training loss of the last finished epoch; 0 before
 * @param items items learned, over all epochs
 * @param seconds spent on loading and learning, over all attempts
 * @param validation result after the last finished epoch; empty before it or without a validation
 *     split
 * @param best the best epoch so far
 * @param applied the last steering of each hyperparameter that the network has learned with
 * @param workers each change of the number of workers; empty if it was always one
 * @param lastImprovement the epoch in which the validation score last improved; null unless the
 *     training can stop early
 * @param divergence null unless the training has diverged, and this is the network that it kept
 * @param inheritedEpoch only at the start of a training that continues a network without a known
 *     best one: the epoch after which that network had its parameters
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
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer inheritedEpoch) {

  public static final TrainingProgress NONE = atEndOfEpoch(0, 0, null);

  /**
   * How a training has diverged, so that it ends in the same way if it is resumed.
   *
   * @param loss as text, because JSON has no NaN
   * @param keptIteration after which the network had the kept parameters
   */
  public record Divergence(long iteration, String loss, long keptIteration) {
    public Divergence {
      loss = Double.valueOf(loss).toString();
    }
  }

  public TrainingProgress {
    applied = List.copyOf(applied);
    // Checkpoints of earlier versions do not have it.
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

  /** For a network from another training, of which only the counts are known. */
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
        inheritedEpoch);
  }

  /**
   * The progress of a training that starts from this one with its own hyperparameters. It keeps the
   * best epoch, and completes an incomplete one.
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
        null);
  }

  /** The same with only the figures of the validation, so that many folds stay small. */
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
        inheritedEpoch);
  }

  public double itemsPerSecond() {
    return items / Math.max(1e-9, seconds);
  }

  /** The submitted hyperparameters, changed by the steering so far. */
  public Hyperparameters effectiveHyperparameters(Hyperparameters submitted) {
    Hyperparameters steered = submitted;
    for (AppliedSteering steering : applied) {
      steered = steering.key().withValue(steered, steering.value());
    }
    return steered;
  }
}
