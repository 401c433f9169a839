package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Score;
import io.trainyard.data.item.Batch;
import org.jspecify.annotations.Nullable;

/** Computes with the parameters and the optimizer's state of a DL4J network. Not thread-safe. */
sealed interface Computation permits SimdComputation, Dl4jComputation, LoraComputation {
  /** Restores DL4J's order of the numbers, which holds until the next step. */
  ParameterStore parameterStore();

  /** Returns the answers, item by item. */
  float[] predict(Batch batch);

  /** Changes the parameters by one step, and counts the iteration. */
  StepResult trainStep(Batch batch, StepSettings settings);

  /** Frees native memory of its own at once. */
  default void release() {}

  /**
   * What may differ from step to step.
   *
   * @param classWeights how much an item of each class counts; null if all count the same
   * @param seed of dropout and importance sampling
   * @param parts see {@link Network#trainStep(Batch, double)}
   * @param weight multiplies the mean gradient of the batch
   */
  @SuppressWarnings("ArrayRecordComponent")
  record StepSettings(
      double learningRate,
      float @Nullable [] classWeights,
      long seed,
      double shardCount,
      double gradientScale) {}

  /**
   * How good the network was on a batch before it learned it.
   *
   * @param score null if it was not measured for this batch
   */
  record StepResult(double loss, @Nullable Score score) {}

  /** Whether the gradient of a step may come from an importance sample of its batch. */
  static boolean allowsImportanceSampling(Hyperparameters settings, NetworkLayout layout) {
    return !settings.get(HyperparameterCatalog.GRADIENT, layout.model()).equals("exact");
  }
}
