package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Score;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.probe.LayerProbe;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The backend that computes a {@link Network}: {@link SimdComputation} is the usual fast path,
 * {@link Dl4jComputation} the slow fallback, and {@link LoraComputation} fine-tunes an encoder. Not
 * thread-safe.
 */
sealed interface Computation permits SimdComputation, Dl4jComputation, LoraComputation {
  /**
   * Large steps are few, so the running statistics of batch norm must follow them as quickly as
   * they otherwise do in this early iteration.
   */
  long STATISTICS_ITERATION = 12;

  /**
   * Returns the parameters and the optimizer's state in DL4J's order. A training step may reorder
   * them in place, so call this again after each step.
   */
  ParameterStore parameterStore();

  /** Returns the optimizer's groups. The first call allocates its state. */
  List<OptimizerStep.Group> parameterGroups();

  /** Runs the forward pass with the last layer's activation. The result is (batch, output). */
  float[] predict(Batch batch);

  /** Runs forward pass, loss, backward pass and optimizer update, and counts the iteration. */
  StepResult trainStep(Batch batch, StepSettings settings);

  /** See {@link Network#addGradient}. */
  StepResult addGradient(Batch batch, StepSettings settings, FloatArray sum);

  /**
   * Gives a probe the outputs and the gradient of the layers for these items, or for those of the
   * next step. Of the parameters, only the running statistics of batch norm may change.
   */
  void measure(Batch items, float @Nullable [] classWeights, LayerProbe probe);

  /** Frees the native memory that the backend has allocated itself. */
  default void release() {}

  /**
   * The values that may change from step to step.
   *
   * @param classWeights the weight of each class in the loss; null if all count the same
   * @param seed the seed of dropout and importance sampling
   * @param shardsPerBatch see {@link Network#trainStep(Batch, double)}
   * @param batchWeight multiplies the batch's mean gradient; it is 1 except for a tiny batch
   */
  @SuppressWarnings("ArrayRecordComponent")
  record StepSettings(
      double learningRate,
      float @Nullable [] classWeights,
      long seed,
      double shardsPerBatch,
      double batchWeight) {}

  /**
   * The mean loss and the score of a batch, from the forward pass before the update.
   *
   * @param score null if it was not measured for this batch
   */
  record StepResult(double loss, @Nullable Score score) {}

  /** Returns whether a step may estimate its gradient from an importance sample of the batch. */
  static boolean allowsImportanceSampling(Hyperparameters settings, NetworkLayout layout) {
    return !settings.get(HyperparameterCatalog.GRADIENT, layout.model()).equals("exact");
  }
}
