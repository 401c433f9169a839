package io.trainyard.engine.train.merging;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.model.NetworkLayout;

/**
 * The rules for steps whose gradient is the sum of several batches, which the workers compute at
 * the same parameters. docs/decisions/0043-adaptive-shares.md has the measurements.
 */
public final class LargeSteps {
  /** Two computers lose little accuracy with local steps, and neither waits for the link. */
  public static final int MIN_COMPUTERS = 3;

  private static final int MIN_FIXED_WORKERS = 5;
  private static final double RATE_POWER = 0.45;
  private static final double ITEMS_PER_ROOT = 4;

  /** Ten classes need only 160 steps, but a hundred lose two points with so few. */
  private static final int MIN_STEPS_WITH_WHITENING = 230;

  /** From pictures that are not whitened, Muon learns less in a large batch. */
  private static final int MIN_STEPS = 700;

  /** The rate grows with the batches of a step, and must not explode for a small batch size. */
  private static final int MAX_BATCHES = 40;

  /** The default networks use each parameter 60 to 90 times for an item. */
  private static final int MIN_USES_OF_PARAMETER = 30;

  /** A run that stops early may last only so many times its patience. */
  private static final int PATIENCES = 3;

  private LargeSteps() {}

  /**
   * With local steps on {@link #MIN_COMPUTERS} or more, a CNN that Muon trains on pictures ends
   * points behind one computer, and further epochs hardly help.
   */
  public static boolean areNeeded(NetworkLayout layout, Hyperparameters settings) {
    return layout.model() == ModelType.CNN
        && layout.itemShape().pictureChannels() > 0
        && layout.muonMultiplyAdds(settings) > 0;
  }

  /** They pay only if the network computes long enough for each parameter that crosses the link. */
  public static boolean suit(NetworkLayout layout, Hyperparameters settings) {
    return areNeeded(layout, settings)
        && layout.description().multiplyAdds() >= MIN_USES_OF_PARAMETER * layout.parameterCount();
  }

  /**
   * With {@code --workers}, a step is a round, however few steps the run then has. That is better
   * than local steps only for many workers and whitened pictures.
   */
  public static boolean suitFixedWorkers(
      NetworkLayout layout, Hyperparameters settings, int workers) {
    return workers >= MIN_FIXED_WORKERS && whitens(layout) && suit(layout, settings);
  }

  /** Returns the items of a step. A longer run gets both more steps and larger ones. */
  public static int items(NetworkLayout layout, Hyperparameters settings, long epochItems) {
    long patience = settings.get(HyperparameterCatalog.PATIENCE, layout.model());
    long epochs =
        patience == 0 ? settings.epochs() : Math.min(settings.epochs(), PATIENCES * patience);
    long runItems = epochs * epochItems;
    int batchSize = (int) Math.min(settings.batchSize(), epochItems);
    double minSteps = whitens(layout) ? MIN_STEPS_WITH_WHITENING : MIN_STEPS;
    double items = Math.min(ITEMS_PER_ROOT * Math.sqrt((double) runItems), runItems / minSteps);
    return (int) Math.clamp(items, batchSize, (double) MAX_BATCHES * batchSize);
  }

  private static boolean whitens(NetworkLayout layout) {
    return layout.description().has(LayerSpec.Whiten.class);
  }

  /** Multiplies the learning rate. {@link StrictMath} gives the same bits on every computer. */
  public static double rateFactor(double batches) {
    return StrictMath.pow(batches, RATE_POWER);
  }
}
