package io.trainyard.engine.train.folds;

import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.SplitEvaluator;
import java.util.List;

/**
 * Chooses the held-out items whose predictions are kept, so that these take bounded memory.
 *
 * @param fraction the fraction of all items that is kept
 */
public record HeldOutSample(double fraction) {
  private static final int MAX_ITEMS = 20_000;
  private static final int MAX_FLOATS = 2_000_000;

  /** Its multiples spread evenly, and have no period that could match the order of the classes. */
  private static final double GOLDEN_RATIO = 0.6180339887498949;

  public static HeldOutSample of(long items, int outputs) {
    double maxItems = Math.min(MAX_ITEMS, MAX_FLOATS / outputs);
    return new HeldOutSample(Math.min(1, maxItems / Math.max(1, items)));
  }

  /** Returns whether all predictions are kept, which folds need to include the test items. */
  public static boolean keepsAll(long items, int outputs) {
    return of(items, outputs).fraction() == 1;
  }

  boolean contains(long index) {
    return index * GOLDEN_RATIO % 1 < fraction;
  }

  /** Returns a sink that adds the predictions for the sampled items of a split to a list. */
  public SplitEvaluator.OutputSink collectInto(
      List<HeldOutPrediction> kept, Split split, Target target) {
    return (first, batch, batchOutputs) -> {
      for (int item = 0; item < batch.items(); item++) {
        if (contains(first + item)) {
          float[] prediction = target.prediction(batchOutputs, item);
          kept.add(HeldOutPrediction.of(split, first + item, batch.labelOf(item), prediction));
        }
      }
    };
  }
}
