package io.trainyard.engine.train.parallel;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;
import java.util.Set;

/**
 * Decides whether workers train their shards in fewer, larger steps at a higher learning rate.
 * About half of an MLP's step time does not depend on the number of items, so a worker that took
 * its part of every batch would save little time. With merged steps, it takes consecutive items
 * instead ({@link ShardStep}). The limits are those within which the accuracy was measured; see
 * docs/decisions/0043-adaptive-shares.md.
 */
public final class StepMerging {
  private static final double MAX_LEARNING_RATE = 0.005;
  private static final int MAX_BATCH_SIZE = 128;
  private static final Set<String> OPTIMIZERS = Set.of("adam", "adamw");

  /**
   * Adam moves each weight by about the learning rate, so a unit with more inputs changes more in a
   * step.
   */
  private static final double MAX_RATE_TIMES_INPUTS = 4;

  /**
   * Adam's first steps cause a spike in the loss, which would look like divergence at twice the
   * rate.
   */
  private static final int WARMUP_ITERATIONS = 50;

  private StepMerging() {}

  /**
   * Returns whether the next round may merge steps. A streamed dataset never may, because a shard
   * of consecutive items would come from only a few chunks.
   *
   * @param hyperparameters the current values, after steering
   * @param iterationsDone the iterations so far, over all epochs
   */
  public static boolean isAllowed(
      TrainingJob job, Hyperparameters hyperparameters, long iterationsDone) {
    return !(job.training() instanceof StreamedSplitData)
        && isAllowed(job.layout(), hyperparameters, iterationsDone);
  }

  static boolean isAllowed(
      NetworkLayout layout, Hyperparameters hyperparameters, long iterationsDone) {
    return layout.model() == ModelType.MLP
        && layout.classifiesPictures()
        && iterationsDone >= WARMUP_ITERATIONS
        && hyperparameters.learningRate() <= MAX_LEARNING_RATE
        && hyperparameters.learningRate() * layout.itemShape().size() <= MAX_RATE_TIMES_INPUTS
        && hyperparameters.batchSize() <= MAX_BATCH_SIZE
        && OPTIMIZERS.contains(hyperparameters.get(HyperparameterCatalog.OPTIMIZER, ModelType.MLP));
  }
}
