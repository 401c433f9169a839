package io.trainyard.node.choice;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import java.util.List;

/**
 * The default hyperparameters for MNIST and sets like it. They differ from those of the model type
 * in a higher learning rate that falls to 0. Stored runs omit the model type's defaults, so those
 * cannot change.
 */
final class MnistDefaults {
  private static final int MIN_ITEMS = 40_000;
  private static final int MAX_SIDE = 32;
  private static final double WARMUP_EPOCHS = 0.2;

  private MnistDefaults() {}

  /** Returns whether a dataset of pictures has about as many small grey ones as MNIST, or more. */
  static boolean suit(DatasetView dataset) {
    List<Integer> shape = dataset.itemShape();
    return (shape.size() == 2 || (shape.size() == 3 && shape.get(2) == 1))
        && Math.max(shape.get(0), shape.get(1)) <= MAX_SIDE
        && dataset.trainingItems() >= MIN_ITEMS;
  }

  /** Returns the settings that reach {@link ModelType#mnistAccuracy}. */
  static Hyperparameters of(ModelType model) {
    double rate =
        switch (model) {
          case MLP -> 0.002;
          case CNN -> 0.003;
          case LSTM -> 0.005;
        };
    return Hyperparameters.defaultsOf(model)
        .withLearningRate(rate)
        .with(HyperparameterCatalog.SCHEDULE, "cosine")
        .with(HyperparameterCatalog.WARMUP_EPOCHS, WARMUP_EPOCHS);
  }
}
