package io.trainyard.engine.train.folds;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.TrainingSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the predictions of a fold's network for the items that it does not train on. Predictions
 * from the epoch that these same items chose as the best would look too good. So the items are
 * split in two halves, and each keeps the predictions of the epoch that was best for the other. Not
 * thread-safe.
 */
final class OutOfFoldPredictions {
  /** Fewer items would choose an epoch by chance, so the last one is taken. */
  private static final int MIN_ITEMS_TO_CHOOSE_EPOCH = 5;

  private final Fold fold;
  private final Target target;
  private final boolean keepsBest;
  private final float[] latest;
  private final float[] kept;
  private List<BestEpoch> bestEpochOfHalf = List.of();
  private int next;

  OutOfFoldPredictions(Fold fold, Target target, boolean keepsBest, @Nullable FoldState start) {
    this.fold = fold;
    this.target = target;
    this.keepsBest = keepsBest;
    this.latest = new float[fold.sample().size() * target.outputSize()];
    this.kept = new float[latest.length];
    if (start != null && start.predictions().length() > 0) {
      bestEpochOfHalf = start.hasBest() ? start.progress().halves() : List.of();
      start.predictions().get(0, kept, kept.length);
    }
  }

  /** Takes the outputs of the next validation batch. */
  void add(long first, Batch batch, float[] batchOutputs) {
    int outputSize = target.outputSize();
    List<Fold.Item> sample = fold.sample();
    while (next < sample.size() && sample.get(next).position() < first + batch.items()) {
      int item = (int) (sample.get(next).position() - first);
      System.arraycopy(batchOutputs, item * outputSize, latest, next * outputSize, outputSize);
      next++;
    }
  }

  void epochDone(int epoch) {
    next = 0;
    if (keepsBest) {
      bestEpochOfHalf = List.of(choose(0, epoch), choose(1, epoch));
    } else {
      keep(0);
      keep(1);
    }
  }

  /**
   * Updates a half's best epoch. If it is this one, the other half keeps its latest predictions.
   */
  private BestEpoch choose(int half, int epoch) {
    List<HeldOutPrediction> own =
        fold.heldOut(latest, target.outputSize(), item -> item.half() == half);
    Optional<BestEpoch> before =
        bestEpochOfHalf.isEmpty() ? Optional.empty() : Optional.of(bestEpochOfHalf.get(half));
    BestEpoch best = BestEpoch.better(before, epoch, target.evaluate(own), target);
    if (best.epoch() == epoch || own.size() < MIN_ITEMS_TO_CHOOSE_EPOCH) {
      keep(1 - half);
    }
    return best;
  }

  private void keep(int half) {
    int outputSize = target.outputSize();
    for (int i = 0; i < fold.sample().size(); i++) {
      if (fold.sample().get(i).half() == half) {
        System.arraycopy(latest, i * outputSize, kept, i * outputSize, outputSize);
      }
    }
  }

  float[] kept() {
    return kept;
  }

  /** Returns the fold's state, which shares the predictions, so none may be added afterwards. */
  FoldState stateOf(TrainingSnapshot training, FoldProgress.@Nullable RecentLosses losses) {
    return new FoldState(
        new FoldProgress(
            training.progress().withoutDetails(), bestEpochOfHalf, kept.length, losses),
        training.network().parameters(),
        training.network().optimizerState(),
        Objects.requireNonNullElse(training.bestParameters(), FoldState.EMPTY),
        FloatArray.of(kept));
  }
}
