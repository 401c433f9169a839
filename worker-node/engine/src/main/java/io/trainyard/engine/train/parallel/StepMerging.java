package io.trainyard.engine.train.parallel;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;

/**
 * Decides whether a worker learns its share in fewer steps, at a higher rate. About half of an
 * MLP's step does not depend on the number of items, so smaller steps would gain little. The limits
 * are those within which the accuracy was measured; see docs/decisions/0043-adaptive-shares.md.
 */
public final class StepMerging {
  private static final double HIGHEST_RATE = 0.005;
  private static final int LARGEST_BATCH = 128;

  /** Adam moves each weight by about the rate, so the sum of a unit moves more with more inputs. */
  private static final double HIGHEST_RATE_TIMES_INPUTS = 4;

  /** Adam's first steps make a spike in the loss, which would look like an explosion if doubled. */
  private static final int FIRST_ITERATION = 50;

  private StepMerging() {}

  /**
   * Streamed items do not suit, because a share of consecutive ones would lie in a few chunks.
   *
   * @param settings as they are after steering
   * @param learned the iterations so far, over all epochs
   */
  public static boolean isAllowed(TrainingJob job, Hyperparameters settings, long learned) {
    return !(job.training() instanceof StreamedSplitData)
        && isAllowed(job.layout(), settings, learned);
  }

  static boolean isAllowed(NetworkLayout layout, Hyperparameters settings, long learned) {
    return layout.model() == ModelType.MLP
        && layout.classifiesPictures()
        && learned >= FIRST_ITERATION
        && settings.learningRate() <= HIGHEST_RATE
        && settings.learningRate() * layout.itemShape().size() <= HIGHEST_RATE_TIMES_INPUTS
        && settings.batchSize() <= LARGEST_BATCH
        && !settings.get(HyperparameterCatalog.OPTIMIZER, ModelType.MLP).equals("sgd");
  }
}
