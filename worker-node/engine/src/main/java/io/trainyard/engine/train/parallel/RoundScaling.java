package io.trainyard.engine.train.parallel;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.model.NetworkLayout;

/**
 * How the rounds of a run follow its fixed number of workers.
 *
 * <p>Muon normalizes the update of each shard, which is mostly noise, so the average of N updates
 * is too short by up to the square root of N. Longer steps and an outer rate make up for that, and
 * shorter rounds keep the workers together. Adam and SGD do not need it.
 *
 * <p>Resumed runs and retries must get the same values on every computer, so it uses {@link
 * StrictMath}.
 *
 * @param iterations the length of a round, unless the epoch ends earlier
 * @param rateFactor multiplies the learning rate of each step
 * @param outerRate multiplies the averaged change of the trained parameters
 */
public record RoundScaling(int iterations, double rateFactor, float outerRate) {
  /** The steps of a fine-tuning are slow. */
  private static final int FINE_TUNING_ITERATIONS = 8;

  private static final double RATE_POWER = 0.3;
  private static final double OUTER_RATE_POWER = 0.1;

  /** In shorter rounds, a worker would mostly wait for the network. */
  private static final int MIN_ITERATIONS = 5;

  public static RoundScaling of(NetworkLayout layout, Hyperparameters settings, int workers) {
    if (workers > 1 && settings.fineTunes()) {
      return new RoundScaling(FINE_TUNING_ITERATIONS, 1, 1);
    }
    int length = RoundLength.of(layout, settings.batchSize(), workers);
    if (workers == 1 || layout.muonMultiplyAdds(settings) == 0) {

      return new RoundScaling(length, 1, 1);
    }
    boolean quickToSend = layout.parameterCount() <= RoundLength.LARGE_NETWORK_PARAMETERS;
    return new RoundScaling(
        quickToSend ? Math.max(MIN_ITERATIONS, 2 * length / workers) : length,
        StrictMath.pow(workers, RATE_POWER),
        (float) StrictMath.pow(workers, OUTER_RATE_POWER));
  }
}
