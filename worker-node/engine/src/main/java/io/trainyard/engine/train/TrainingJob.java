package io.trainyard.engine.train;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.budget.BudgetClock;
import io.trainyard.engine.train.budget.TrainingBudget;
import io.trainyard.engine.train.folds.Fold;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Everything that a training needs: the network's layout, the hyperparameters, the data, and the
 * state to resume from.
 *
 * @param hyperparameters the submitted values, which steering in a resumed state overrides. The
 *     epochs include those of a training that this one continues
 * @param validation the split that is evaluated after each epoch; it may be empty
 * @param test the split that is evaluated once, at the end
 * @param resumeFrom the state to resume from; empty to start from the beginning
 * @param recordedSteering the steering that earlier attempts applied; what the state does not
 *     contain is applied again before the same iteration
 * @param groups the items that must stay in the same fold
 * @param budget if present, the epochs of the hyperparameters are only an expectation
 */
public record TrainingJob(
    NetworkLayout layout,
    Hyperparameters hyperparameters,
    SplitData training,
    SplitData validation,
    SplitData test,
    Optional<TrainingSnapshot> resumeFrom,
    List<AppliedSteering> recordedSteering,
    ItemGroups groups,
    Network.Factory networks,
    Optional<TrainingBudget> budget) {
  public TrainingJob {
    recordedSteering = List.copyOf(recordedSteering);
    if (training.items() < 1) {
      throw new IllegalArgumentException("there is nothing to learn from");
    }
    // With folds, the job of each fold checks its own position.
    resumeFrom
        .filter(state -> state.folds() == null)
        .ifPresent(state -> checkPosition(state, hyperparameters, training));
  }

  /** Creates a job that starts from the beginning. */
  public static TrainingJob of(
      NetworkLayout layout,
      Hyperparameters hyperparameters,
      SplitData training,
      SplitData validation,
      SplitData test) {
    return new TrainingJob(
        layout,
        hyperparameters,
        training,
        validation,
        test,
        Optional.empty(),
        List.of(),
        ItemGroups.none(training.items(), validation.items()),
        Network::initialise,
        Optional.empty());
  }

  /**
   * Returns this job, resumed from a checkpoint's state. With the same data, hyperparameters,
   * machine and number of threads, the final parameters are bit for bit those of an uninterrupted
   * training.
   *
   * @param steering steering that earlier attempts applied, in any order; may include steering that
   *     the state contains
   * @throws IllegalArgumentException if the state cannot belong to this data and batch size
   */
  public TrainingJob resumingFrom(TrainingSnapshot state, List<AppliedSteering> steering) {
    return with(Optional.of(state), steering, groups, networks, budget);
  }

  /** Returns this job with the steering of earlier attempts, which may be in any order. */
  public TrainingJob withRecordedSteering(List<AppliedSteering> steering) {
    return with(resumeFrom, steering, groups, networks, budget);
  }

  /**
   * Returns this job as the continuation of another training's network, with the optimizer's state
   * if that was stored. The counts of epochs and iterations continue.
   *
   * @throws TrainyardException if {@code hyperparameters().epochs()}, which includes the other
   *     training's epochs, leaves no epoch to train
   */
  public TrainingJob continuingFrom(NetworkState other) {
    return continuingFrom(TrainingSnapshot.ofTrainedNetwork(other, other.epoch()));
  }

  /**
   * Continues a state from {@link TrainingSnapshot#forNewTraining} or {@link
   * TrainingSnapshot#ofTrainedNetwork}.
   */
  public TrainingJob continuingFrom(TrainingSnapshot other) {
    int epochsDone = other.progress().epochsDone();
    if (hyperparameters.epochs() <= epochsDone) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_HYPERPARAMETER,
          "epochs",
          "epochs must be more than the " + epochsDone + " that the model has learned already.");
    }
    return resumingFrom(other, List.of());
  }

  public TrainingJob withGroups(ItemGroups newGroups) {
    return with(resumeFrom, recordedSteering, newGroups, networks, budget);
  }

  public TrainingJob withNetworks(Network.Factory factory) {
    return with(resumeFrom, recordedSteering, groups, factory, budget);
  }

  public TrainingJob withBudget(TrainingBudget time) {
    return with(resumeFrom, recordedSteering, groups, networks, Optional.of(time));
  }

  /** Returns a job that trains this layout from the beginning, on another encoding of the items. */
  public TrainingJob fromScratch(Hyperparameters settings, Function<Split, SplitData> items) {
    return of(
            layout,
            settings,
            items.apply(Split.TRAINING),
            items.apply(Split.VALIDATION),
            items.apply(Split.TEST))
        .withGroups(groups);
  }

  /** Returns whether the network of the best epoch becomes the model, instead of the last one. */
  public boolean keepsBest() {
    String keep = hyperparameters.get(HyperparameterCatalog.KEEP, layout.model());
    long patience = hyperparameters.get(HyperparameterCatalog.PATIENCE, layout.model());
    return keep.equals("best") || (keep.equals("auto") && patience > 0);
  }

  /**
   * Returns whether the folds include the test items. The test score then comes from their
   * out-of-fold predictions, so all of these must fit into memory.
   */
  public boolean trainsOnTestSplit() {
    return hyperparameters.folds() > 1 && groups.testDrawn() && Fold.sampleOf(this).fraction() == 1;
  }

  /** Scores the out-of-fold predictions of the test items, see {@link #trainsOnTestSplit}. */
  public EvaluationResult testOfFolds(List<HeldOutPrediction> pooled) {
    return layout
        .target()
        .evaluate(pooled.stream().filter(prediction -> prediction.split() == Split.TEST).toList());
  }

  /** Returns the splits on which at least one of the model's networks trains. */
  public List<Split> trainedSplits() {
    if (hyperparameters.folds() == 1) {
      return List.of(Split.TRAINING);
    }
    return trainsOnTestSplit()
        ? List.of(Split.values())
        : List.of(Split.TRAINING, Split.VALIDATION);
  }

  /** Returns whether the split is evaluated with the whole model, because no fold trains on it. */
  public boolean isUnseenByAllNetworks(Split split) {
    return split == Split.TEST && !trainsOnTestSplit();
  }

  /**
   * Returns the epoch of a continued network if it must be validated before the first step, so that
   * it stays the model unless a later epoch is better.
   */
  public Optional<Integer> epochToBeat() {
    return Optional.ofNullable(startProgress().inheritedEpoch())
        .filter(epoch -> keepsBest() && validation.items() > 0);
  }

  public TrainingProgress startProgress() {
    return resumeFrom.map(TrainingSnapshot::progress).orElse(TrainingProgress.NONE);
  }

  public SplitData split(Split split) {
    return switch (split) {
      case TRAINING -> training;
      case VALIDATION -> validation;
      case TEST -> test;
    };
  }

  /** Starts the clock of the budget. The ticker must stand still during suspensions. */
  Optional<BudgetClock> startClock(LongSupplier ticker) {
    TrainingProgress from = startProgress();
    double batch = hyperparameters.batchSize();
    var size =
        new BudgetClock.Size(
            iterationsPerEpoch(), validation.items() / batch, test.items() / batch);
    long position = from.epochsDone() * iterationsPerEpoch() + from.epoch().iterations();
    return budget.map(time ->
        new BudgetClock(time, from.budget(), size, position, hyperparameters.epochs(), ticker));
  }

  public long iterationsPerEpoch() {
    long batch = hyperparameters.batchSize();
    return (training.items() + batch - 1) / batch;
  }

  private TrainingJob with(
      Optional<TrainingSnapshot> resumeFrom,
      List<AppliedSteering> recordedSteering,
      ItemGroups groups,
      Network.Factory networks,
      Optional<TrainingBudget> budget) {
    return new TrainingJob(
        layout,
        hyperparameters,
        training,
        validation,
        test,
        resumeFrom,
        recordedSteering,
        groups,
        networks,
        budget);
  }

  private static void checkPosition(
      TrainingSnapshot state, Hyperparameters hyperparameters, SplitData training) {
    EpochProgress epoch = state.progress().epoch();
    // This is a double, because a count from a manipulated file could overflow a long.
    double expectedItems =
        Math.min(
            (double) epoch.iterations() * hyperparameters.batchSize(), (double) training.items());
    if (epoch.items() != expectedItems) {
      throw new IllegalArgumentException(
          epoch.items()
              + " items after "
              + epoch.iterations()
              + " iterations cannot be of this data in batches of "
              + hyperparameters.batchSize());
    }
  }
}
