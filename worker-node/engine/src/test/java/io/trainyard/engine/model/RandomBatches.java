package io.trainyard.engine.model;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import java.util.SplittableRandom;

/** Creates networks and batches for tests. */
final class RandomBatches {
  static final long SEED = 11;

  private RandomBatches() {}

  static NetworkLayout mnist(ModelType model) {
    return NetworkLayout.of(model, ItemShape.of(28, 28), 10, Hyperparameters.defaultsOf(model));
  }

  static Network network(ModelType model) {
    return Network.initialise(mnist(model), settings(0.001, SEED));
  }

  /** Hyperparameters with the default layers. */
  static Hyperparameters settings(double learningRate, long seed) {
    return Hyperparameters.of(1, 16, learningRate, seed);
  }

  /** Returns random items with random labels, which depend only on the given number. */
  static Batch batch(Network network, int items, long number) {
    SplittableRandom random = new SplittableRandom(number);
    Batch batch = network.newBatch(items);
    while (!batch.isFull()) {
      byte[] item = new byte[network.layout().itemShape().size()];
      random.nextBytes(item);
      batch.add(item);
    }
    for (int i = 0; i < items; i++) {
      batch.labels()[i] = random.nextInt(network.layout().target().outputSize());
    }
    return batch;
  }
}
