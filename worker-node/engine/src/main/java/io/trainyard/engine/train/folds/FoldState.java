package io.trainyard.engine.train.folds;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.TrainingProgress;
import io.trainyard.engine.train.TrainingSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * The state of one fold between two jobs. Its arrays are in the heap, and nobody changes them.
 *
 * @param bestParameters the best epoch's parameters; empty unless they are to become the model
 * @param predictions see {@link OutOfFoldPredictions}; empty before the first job of a continued
 *     training
 */
public record FoldState(
    FoldProgress progress,
    FloatArray parameters,
    FloatArray optimizerState,
    FloatArray bestParameters,
    FloatArray predictions) {
  static final FloatArray EMPTY = FloatArray.of(new float[0]);

  TrainingSnapshot snapshot() {
    return TrainingSnapshot.of(parameters, optimizerState, progress.training())
        .with(hasBest() ? bestParameters : null, null);
  }

  boolean hasBest() {
    return bestParameters.length() > 0;
  }

  /** Returns the parameters that become part of the model if the training ends now. */
  FloatArray modelParameters() {
    return hasBest() ? bestParameters : parameters;
  }

  /** Returns the epoch after which the fold had its {@link #modelParameters}. */
  int keptEpoch() {
    TrainingProgress training = progress.training();
    return hasBest()
        ? training.best().orElseThrow().epoch()
        : Objects.requireNonNullElse(training.inheritedEpoch(), training.epochsDone());
  }

  /** Copies all folds into one state for a checkpoint. */
  static TrainingSnapshot join(List<FoldState> folds, TrainingProgress run) {
    return TrainingSnapshot.of(
            joined(folds, FoldState::parameters), joined(folds, FoldState::optimizerState), run)
        .with(
            folds.stream().allMatch(FoldState::hasBest)
                ? joined(folds, FoldState::bestParameters)
                : null,
            new TrainingSnapshot.Folds(
                folds.stream().map(FoldState::progress).toList(),
                joined(folds, FoldState::predictions)));
  }

  private static FloatArray joined(List<FoldState> folds, Function<FoldState, FloatArray> array) {
    return FloatArray.joined(folds.stream().map(array).toList());
  }

  /** Splits the result of {@link #join}, or the networks of a continued model, into folds. */
  static List<FoldState> split(TrainingSnapshot all, FoldTrainer trainer) {
    int count = trainer.folds().size();
    TrainingSnapshot.Folds known =
        Objects.requireNonNullElseGet(all.folds(), () -> continued(all, trainer));
    FloatArray best = Objects.requireNonNullElse(all.bestParameters(), EMPTY);
    List<FoldState> folds = new ArrayList<>();
    int firstPrediction = 0;
    for (FoldProgress progress : known.progress()) {
      int fold = folds.size();
      folds.add(
          new FoldState(
              progress,
              part(all.network().parameters(), fold, count),
              part(all.network().optimizerState(), fold, count),
              part(best, fold, count),
              known.predictions().slice(firstPrediction, progress.answers())));
      firstPrediction += progress.answers();
    }
    return folds;
  }

  private static TrainingSnapshot.Folds continued(TrainingSnapshot all, FoldTrainer trainer) {
    int epochs = all.progress().epochsDone();
    FoldPlan plan = trainer.plan();
    // Adam's bias correction works only at low iteration counts, so an empty optimizer state
    // restarts the count. It restarts at 1, because 0 would mean an untrained network.
    long position =
        all.network().optimizerState().length() == 0 ? 0 : epochs * plan.iterationsPerEpoch();
    return new TrainingSnapshot.Folds(
        trainer.folds().stream()
            .map(fold ->
                TrainingProgress.atEndOfEpoch(
                    epochs,
                    Math.max(1, plan.iterationsOf(fold, position)),
                    all.progress().inheritedEpoch()))
            .map(start -> new FoldProgress(start, List.of(), 0, null))
            .toList(),
        EMPTY);
  }

  private static FloatArray part(FloatArray all, int fold, int count) {
    int length = all.length() / count;
    return all.slice(fold * length, length);
  }
}
