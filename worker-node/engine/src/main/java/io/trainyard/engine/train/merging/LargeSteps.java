package io.trainyard.engine.train.merging;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.Hyperparameters;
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

  /** Ten classes need only 160 steps, but a hundred lose two points with so few. */
  private static final int MIN_STEPS = 230;

  /** The rate grows with the batches of a step, and must not explode for a small batch size. */
  private static final int MAX_BATCHES = 40;

  /** The default networks use each parameter 60 to 90 times for an item. */
  private static final int MIN_USES_OF_PARAMETER = 30;

  private LargeSteps() {}

  /**
   * On whitened pictures, Muon learns nearly as much from an item in a large batch as in a small
   * one. The network must also compute long enough for each parameter that crosses the link.
   */
  public static boolean suit(NetworkLayout layout, Hyperparameters settings) {
    return layout.classifiesPictures()
        && layout.description().has(LayerSpec.Whiten.class)
        && layout.description().multiplyAdds() >= MIN_USES_OF_PARAMETER * layout.parameterCount()
        && layout.muonMultiplyAdds(settings) > 0;
  }

  /** A longer run gets both more steps and larger ones. */
  public static int items(long runItems, int batchSize) {
    double items =
        Math.min(ITEMS_PER_ROOT * Math.sqrt((double) runItems), (double) runItems / MIN_STEPS);
    return (int) Math.clamp(items, batchSize, (double) MAX_BATCHES * batchSize);
  }

  /** Multiplies the learning rate. {@link StrictMath} gives the same bits on every computer. */
  public static double rateFactor(double batches) {
    return StrictMath.pow(batches, RATE_POWER);
  }
}
