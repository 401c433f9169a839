package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.SplitData;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Computes the class weights of the loss for imbalanced data. */
public final class ClassWeights {
  private static final int BATCH_SIZE = 1024;

  private ClassWeights() {}

  public static boolean isBalancingRequested(
      NetworkLayout layout, Hyperparameters hyperparameters) {
    return layout.target().classCount() > 0
        && hyperparameters
            .get(HyperparameterCatalog.CLASS_WEIGHTS, layout.model())
            .equals("balanced");
  }

  /**
   * Returns the weight {@code items / (classes * itemsOfClass)} for each class, or empty if the
   * training was stopped. Classes without items are ignored. The mean weight of an item is 1, so
   * the learning rate keeps its meaning.
   *
   * @param stopped asked after each batch, because loading the labels can take long
   */
  public static Optional<float[]> balanced(SplitData training, int classes, BooleanSupplier stopped)
      throws IOException {
    long[] counts = new long[classes];
    // A batch without features reads only the labels.
    Batch batch = new Batch(BATCH_SIZE, new int[0]);
    try (BatchLoader stream = training.inOrder()) {
      while (stream.next(batch)) {
        for (int i = 0; i < batch.items(); i++) {
          counts[batch.classOf(i)]++;
        }
        if (stopped.getAsBoolean()) {
          return Optional.empty();
        }
      }
    }
    long presentClasses = Arrays.stream(counts).filter(count -> count > 0).count();
    float[] weights = new float[classes];
    for (int i = 0; i < classes; i++) {
      weights[i] =
          counts[i] == 0 ? 0 : (float) ((double) training.items() / (presentClasses * counts[i]));
    }
    return Optional.of(weights);
  }
}
