package io.trainyard.engine.network;

/**
 * How the parameters of a layer start and learn.
 *
 * @param deviation the standard deviation for {@link Init#NORMAL}
 * @param weightRate multiplies the learning rate of the weights
 * @param decays whether the run's weight decay applies to them
 */
public record LayerTraining(
    Init init, double deviation, double weightRate, double biasRate, boolean decays) {
  public static final LayerTraining HE = of(Init.HE);
  public static final LayerTraining XAVIER = of(Init.XAVIER);

  /** The initial weights. */
  public enum Init {
    HE,
    XAVIER,
    NORMAL,
    ZEROS,
    ONES,
    /** The output layer has those that suit its loss. */
    OF_TARGET
  }

  public static LayerTraining of(Init init) {
    return new LayerTraining(init, 0, 1, 1, true);
  }

  public static LayerTraining normal(double deviation) {
    return new LayerTraining(Init.NORMAL, deviation, 1, 1, true);
  }

  /** Returns the training of a scale layer that keeps the values which it gets from the data. */
  public static LayerTraining fixed() {
    return new LayerTraining(Init.ONES, 0, 0, 0, false);
  }

  public LayerTraining withRates(double ofWeights, double ofBiases) {
    return new LayerTraining(init, deviation, ofWeights, ofBiases, decays);
  }
}
