package io.trainyard.engine.train.merging;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.model.NetworkLayout;

/**
 * The rules for steps whose gradient is the sum of several batches, which the workers compute at
 * the same parameters. docs/decisions/0043-adaptive-shares.md has the measurements.
 */
public final class LargeSteps {
  /** With fewer computers, local steps lose little accuracy, and nobody waits for the link. */
  public static final int MIN_COMPUTERS = 5;

  private static final double RATE_POWER = 0.45;
  private static final double ITEMS_PER_ROOT = 4;
  private static final int MIN_STEPS = 150;

  private LargeSteps() {}

  /**
   * Muon learns nearly as much from an item in a large batch as in a small one, and convolutions
   * compute long enough for each parameter that crosses the link.
   */
  public static boolean suit(NetworkLayout layout, Hyperparameters settings) {
    return layout.classifiesPictures()
        && layout.model() == ModelType.CNN
        && layout.muonMultiplyAdds(settings) > 0;
  }

  /** A longer run gets both more steps and larger ones. */
  public static int items(long runItems, int batchSize) {
    double items =
        Math.min(ITEMS_PER_ROOT * Math.sqrt((double) runItems), (double) runItems / MIN_STEPS);
    return (int) Math.max(batchSize, items);
  }

  /** Multiplies the learning rate. {@link StrictMath} gives the same bits on every computer. */
  public static double rateFactor(double batches) {
    return StrictMath.pow(batches, RATE_POWER);
  }
}
