package io.trainyard.engine.train;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;

/**
 * The learning rate schedule: a linear warm-up, and a constant rate, cosine annealing, linear decay
 * or step decay. It depends only on the iteration, so a resumed training has the same rates.
 *
 * @param name one of the options of {@link HyperparameterCatalog#SCHEDULE}
 */
record LearningRateSchedule(String name, double warmupEpochs, long iterationsPerEpoch) {
  /** Step decay cuts the run into this many equal stages, each with a tenth of the rate before. */
  private static final int DECAY_STAGES = 3;

  static LearningRateSchedule of(
      Hyperparameters hyperparameters, ModelType model, long iterationsPerEpoch) {
    return new LearningRateSchedule(
        hyperparameters.get(HyperparameterCatalog.SCHEDULE, model),
        hyperparameters.get(HyperparameterCatalog.WARMUP_EPOCHS, model),
        iterationsPerEpoch);
  }

  /**
   * Returns the learning rate of an iteration, which is always above 0.
   *
   * @param peakRate the learning rate that the user has set
   * @param iteration the iteration, counted from 0; it includes those of a continued run. With a
   *     time budget, it is the same fraction of the epochs as is done of the time
   * @param epochs the number of epochs that are currently planned
   */
  double rate(double peakRate, double iteration, int epochs) {
    // A clone or a trial can have fewer epochs than the run for which the warm-up was chosen.
    double warmup = name.equals("linear") ? Math.min(warmupEpochs, epochs / 2.0) : warmupEpochs;
    double warmupIterations = warmup * iterationsPerEpoch;
    double totalIterations = (double) epochs * iterationsPerEpoch;
    double warmupFactor = iteration + 1 < warmupIterations ? (iteration + 1) / warmupIterations : 1;
    // This is below 1 even in the last iteration.
    double decayed =
        iteration <= warmupIterations
            ? 0
            : (iteration - warmupIterations) / (totalIterations - warmupIterations);
    return switch (name) {
      case "cosine" -> peakRate * warmupFactor * cosine(decayed);
      case "linear" -> peakRate * warmupFactor * (1 - decayed);
      case "step" ->
          peakRate
              * warmupFactor
              * StrictMath.pow(0.1, Math.floor(DECAY_STAGES * iteration / totalIterations));
      default -> peakRate * warmupFactor;
    };
  }

  /**
   * Returns {@code (1 + cos(pi * fraction)) / 2}, where the fraction is that of the iterations
   * after the warm-up which are done. It is below 1.
   */
  private static double cosine(double fraction) {
    // The squared form is equal, but is not rounded to 0 at the end of a long run.
    double root = StrictMath.cos(Math.PI / 2 * fraction);
    return root * root;
  }
}
