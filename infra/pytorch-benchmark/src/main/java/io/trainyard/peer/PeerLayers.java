package io.trainyard.peer;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.pooling.Pool;
import ai.djl.nn.recurrent.LSTM;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;

/** The layers of Trainyard's networks, made of those that DJL offers. */
final class PeerLayers {
  private PeerLayers() {}

  /** The shape in which a network takes a grey picture. */
  static Shape inputShape(ModelType type, ItemShape picture) {
    int rows = picture.length(0);
    int columns = picture.length(1);
    return switch (type) {
      case MLP -> new Shape(picture.size());
      case CNN -> new Shape(1, rows, columns);
      case LSTM -> new Shape(rows, columns);
    };
  }

  /** All layers; the output is one number for each class, before softmax. */
  static Block of(ModelType type, Hyperparameters hyperparameters, int classes) {
    SequentialBlock layers = new SequentialBlock();
    switch (type) {
      case MLP -> addDense(layers, type, hyperparameters);
      case CNN -> {
        for (int filters : hyperparameters.get(HyperparameterCatalog.FILTERS, type)) {
          layers
              .add(Conv2d.builder().setKernelShape(new Shape(3, 3)).setFilters(filters).build())
              .add(Pool.maxPool2dBlock(new Shape(2, 2), new Shape(2, 2)))
              // As in Trainyard's network: after the pooling there are fewer numbers.
              .add(Activation::relu);
        }
        layers.add(Blocks.batchFlattenBlock());
        addDense(layers, type, hyperparameters);
      }
      case LSTM -> {
        for (int units : hyperparameters.get(HyperparameterCatalog.UNITS, type)) {
          layers.add(lstm(units));
        }
        layers.add(steps -> new NDList(steps.singletonOrThrow().get(":, -1")));
      }
    }
    return layers.add(Linear.builder().setUnits(classes).build());
  }

  private static void addDense(
      SequentialBlock layers, ModelType type, Hyperparameters hyperparameters) {
    for (int units : hyperparameters.get(HyperparameterCatalog.UNITS, type)) {
      layers.add(Linear.builder().setUnits(units).build()).add(Activation::relu);
    }
  }

  /** PyTorch adds two biases, of which only one can learn anything. */
  private static Block lstm(int units) {
    LSTM layer = LSTM.builder().setStateSize(units).setNumLayers(1).build();
    layer.getDirectParameters().get("l_0_h2h_BIAS").freeze(true);
    return layer;
  }
}
