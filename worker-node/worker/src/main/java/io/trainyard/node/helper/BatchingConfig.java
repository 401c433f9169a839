package io.trainyard.node.helper;

import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.engine.train.TrainingJob;

/**
 * How the owner of an attempt forms batches from the training items.
 *
 * @param shuffleWindow the number of chunks that the owner shuffles together, or 0 if it holds and
 *     shuffles all of them. This depends on the owner's memory, and helpers need the same value to
 *     get the same order.
 */
public record BatchingConfig(int batchSize, int shuffleWindow) {
  public static BatchingConfig of(TrainingJob job) {
    return new BatchingConfig(
        job.hyperparameters().batchSize(),
        job.training() instanceof StreamedSplitData streamed ? streamed.window() : 0);
  }
}
