package io.trainyard.engine.train;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;

/**
 * How the learning rate changes during a run. It depends only on the position in the run, so a
 * resumed training has the same rates.
 *
 * @param name one of the options of {@link HyperparameterCatalog#SCHEDULE}
 * @param warmupEpochs epochs in which the rate rises
 */
record LearningRateSchedule(String name, double warmupEpochs, long iterationsPerEpoch) {
  private static final int DECAY_STAGES = 3;

  static LearningRateSchedule of(
      Hyperparameters hyperparameters, ModelType model, long iterationsPerEpoch) {
    return new LearningRateSchedule(
        hyperparameters.get(HyperparameterCatalog.SCHEDULE, model),
        hyperparameters.get(HyperparameterCatalog.WARMUP_EPOCHS, model),
        iterationsPerEpoch);
  }

  /**
   * The learning rate of an iteration, always above 0.
   *
   * @param peakRate the run's learning rate
   * @param iteration counted from 0 over all epochs since the first one, also if the run continues
   *     another
   * @param epochs the number of epochs that are planned now
   */
  double rate(double peakRate, long iteration, int epochs) {
    double warmupIterations = warmupEpochs * iterationsPerEpoch;
    double totalIterations = (double) epochs * iterationsPerEpoch;
    double warmupFactor = iteration + 1 < warmupIterations ? (iteration + 1) / warmupIterations : 1;
    return switch (name) {
      case "cosine" ->
          peakRate
              * (iteration <= warmupIterations
                  ? warmupFactor
                  : cosine((iteration - warmupIterations) / (totalIterations - warmupIterations)));
      case "step" ->
          peakRate
              * warmupFactor
              * StrictMath.pow(0.1, Math.floor(DECAY_STAGES * iteration / totalIterations));
      default -> peakRate * warmupFactor;
    };
  }

  /**
   * Falls from 1 to 0 like half a wave.
   *
   * @param fraction of the run, below 1
   */
  private static double cosine(double fraction) {
    // The usual (1 + cos(pi * share)) / 2 would be rounded to 0 at the end of a long run.
    double root = StrictMath.cos(Math.PI / 2 * fraction);
    return root * root;
  }
}
