package io.trainyard.engine.train;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemStream;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Computes how much an item of each class counts in the loss. */
public final class ClassWeights {
  private static final int BATCH_SIZE = 1024;

  private ClassWeights() {}

  public static boolean isBalanced(NetworkLayout layout, Hyperparameters hyperparameters) {
    return layout.target().classCount() > 0
        && hyperparameters
            .get(HyperparameterCatalog.CLASS_WEIGHTS, layout.model())
            .equals("balanced");
  }

  /**
   * Returns weights with which all classes that have items count the same. Their mean over the
   * items is 1, so the learning rate keeps its meaning.
   *
   * @param stopped called after each batch of items, which may have to be loaded
   * @return one for each class; empty if stopped
   */
  public static Optional<float[]> balanced(SplitData training, int classes, BooleanSupplier stopped)
      throws IOException {
    long[] counts = new long[classes];
    // Reads the labels only.
    Batch batch = new Batch(BATCH_SIZE, new int[0]);
    try (ItemStream stream = training.inOrder()) {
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
