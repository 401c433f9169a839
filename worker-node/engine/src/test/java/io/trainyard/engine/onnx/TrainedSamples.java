package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.model.TrainedModel;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Trains small networks on random items, so that their answers differ from item to item. */
final class TrainedSamples {
  private static final Hyperparameters HYPERPARAMETERS = Hyperparameters.of(1, 16, 0.001, 7L);
  private static final int ITERATIONS = 10;

  static final WeightsSource NO_WEIGHTS =
      file -> {
        throw new AssertionError("asked for " + file);
      };

  private TrainedSamples() {}

  static TrainedModel train(
      ModelType type, ItemShape shape, int classes, @Nullable Preparation preparation) {
    return train(type, shape, classes, preparation, HYPERPARAMETERS);
  }

  static TrainedModel train(
      ModelType type,
      ItemShape shape,
      int classes,
      @Nullable Preparation preparation,
      Hyperparameters hyperparameters) {
    Network network =
        Network.initialise(
            NetworkLayout.of(type, shape, classes, hyperparameters), hyperparameters);
    SplittableRandom random = new SplittableRandom(7);
    for (int i = 0; i < ITERATIONS; i++) {
      Batch batch = network.newBatch(16);
      items(shape, 16, random.nextLong()).forEach(batch::add);
      for (int item = 0; item < batch.items(); item++) {
        batch.labels()[item] = random.nextInt(classes);
      }
      network.trainStep(batch);
    }
    return new TrainedModel(
        List.of(network), provenance(type, shape, classes, preparation, hyperparameters));
  }

  static ModelParameters parameters(TrainedModel model) {
    return new ModelParameters(
        model.provenance(),
        model.networks().stream().map(TrainedSamples::bytes).toList(),
        model.trees(),
        model.familiarity(),
        null,
        null);
  }

  private static ByteBuffer bytes(Network network) {
    float[] values = network.parameters();
    ByteBuffer bytes = ByteBuffer.allocate(values.length * Float.BYTES);
    bytes.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().put(values);
    return bytes;
  }

  /** Random items of bytes, each with its own brightness. */
  static List<byte[]> items(ItemShape shape, int count, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<byte[]> items = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] item = new byte[shape.size()];
      int bright = random.nextInt(1, 256);
      for (int at = 0; at < item.length; at++) {
        item[at] = (byte) random.nextInt(bright);
      }
      items.add(item);
    }
    return items;
  }

  static ModelProvenance provenance(
      ModelType type,
      ItemShape shape,
      int classes,
      @Nullable Preparation preparation,
      Hyperparameters hyperparameters) {
    return new ModelProvenance(
        type,
        "0f".repeat(32),
        false,
        shape.dimensions(),
        classes,
        IntStream.range(0, classes).mapToObj(i -> "Größe " + i).toList(),
        hyperparameters,
        1,
        ITERATIONS,
        SoftwareVersions.current(),
        preparation,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
