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
import io.trainyard.engine.train.folds.Fold;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes a training.
 *
 * @param hyperparameters as submitted; steering that a resumed state contains overrides them.
 *     Epochs count from the first one, also if the training continues another
 * @param validation evaluated after each epoch; may be empty
 * @param test evaluated once, at the end
 * @param resumeFrom the state to resume from, as if the training had never stopped; empty to start
 *     from the beginning
 * @param recordedSteering steering that an earlier attempt applied; what the state does not contain
 *     is applied again before the same iteration
 * @param groups the items that belong together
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
    Network.Factory networks) {
  public TrainingJob {
    recordedSteering = List.copyOf(recordedSteering);
    if (training.items() < 1) {
      throw new IllegalArgumentException("there is nothing to learn from");
    }
    // The job of each fold checks its own position.
    resumeFrom
        .filter(state -> state.folds() == null)
        .ifPresent(state -> checkPosition(state, hyperparameters, training));
  }

  /** A training that starts from the beginning. */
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
        Network::initialise);
  }

  /**
   * The same training, resumed from a copy of its state. With the same data, hyperparameters,
   * machine and number of threads, the final parameters are bit for bit those of an uninterrupted
   * training.
   *
   * @param steering steering that earlier attempts applied, in any order; may include steering that
   *     the state contains
   * @throws IllegalArgumentException if the state cannot belong to this data and batch size
   */
  public TrainingJob resumingFrom(TrainingSnapshot state, List<AppliedSteering> steering) {
    return with(Optional.of(state), steering);
  }

  /**
   * The same training, with the steering that an earlier attempt applied.
   *
   * @param steering in any order; each is applied again before its iteration
   */
  public TrainingJob withRecordedSteering(List<AppliedSteering> steering) {
    return with(resumeFrom, steering);
  }

  /**
   * A new training that continues another one's network, with the optimizer's moments if they were
   * kept. The counts of epochs and iterations continue.
   *
   * @throws TrainyardException if {@code hyperparameters().epochs()}, which includes the other
   *     training's epochs, leaves no epoch to train
   */
  public TrainingJob continuingFrom(NetworkState other) {
    return continuingFrom(TrainingSnapshot.ofTrainedNetwork(other, other.epoch()));
  }

  /** The same from {@link TrainingSnapshot#forNewTraining} or a trained network. */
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
    return new TrainingJob(
        layout,
        hyperparameters,
        training,
        validation,
        test,
        resumeFrom,
        recordedSteering,
        newGroups,
        networks);
  }

  public TrainingJob withNetworks(Network.Factory factory) {
    return new TrainingJob(
        layout,
        hyperparameters,
        training,
        validation,
        test,
        resumeFrom,
        recordedSteering,
        groups,
        factory);
  }

  /** A training of the same network from the beginning, on other forms of the same items. */
  public TrainingJob fromScratch(Hyperparameters settings, Function<Split, SplitData> items) {
    return of(
            layout,
            settings,
            items.apply(Split.TRAINING),
            items.apply(Split.VALIDATION),
            items.apply(Split.TEST))
        .withGroups(groups);
  }

  /** Whether the network of the best epoch becomes the model. */
  public boolean keepsBest() {
    String keep = hyperparameters.get(HyperparameterCatalog.KEEP, layout.model());
    long patience = hyperparameters.get(HyperparameterCatalog.PATIENCE, layout.model());
    return keep.equals("best") || (keep.equals("auto") && patience > 0);
  }

  /**
   * Whether the folds cover the test items, too. The test's score then comes from their held-out
   * answers, so all of these must be kept.
   */
  public boolean trainsOnTestSplit() {
    return hyperparameters.folds() > 1 && groups.testDrawn() && Fold.sampleOf(this).fraction() == 1;
  }

  /** The test if the folds have learned it: each item has the answer of the one that did not. */
  public EvaluationResult testOfFolds(List<HeldOutPrediction> pooled) {
    return layout
        .target()
        .evaluate(pooled.stream().filter(answer -> answer.split() == Split.TEST).toList());
  }

  /** The splits that the model learns. */
  public List<Split> trainedSplits() {
    if (hyperparameters.folds() == 1) {
      return List.of(Split.TRAINING);
    }
    return trainsOnTestSplit()
        ? List.of(Split.values())
        : List.of(Split.TRAINING, Split.VALIDATION);
  }

  /** Whether no network has seen the items of a split, so that the whole model answers them. */
  public boolean isUnseenByAllNetworks(Split split) {
    return split == Split.TEST && !trainsOnTestSplit();
  }

  /** The epoch of a continued network that must be validated first, as the one to beat. */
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

  public long iterationsPerEpoch() {
    long batch = hyperparameters.batchSize();
    return (training.items() + batch - 1) / batch;
  }

  private TrainingJob with(Optional<TrainingSnapshot> state, List<AppliedSteering> steering) {
    return new TrainingJob(
        layout, hyperparameters, training, validation, test, state, steering, groups, networks);
  }

  private static void checkPosition(
      TrainingSnapshot state, Hyperparameters hyperparameters, SplitData training) {
    EpochProgress epoch = state.progress().epoch();
    // Computed as a double, because a count from a manipulated file could overflow.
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
