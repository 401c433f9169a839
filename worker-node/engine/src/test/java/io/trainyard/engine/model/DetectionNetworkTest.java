package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DetectionNetworkTest {
  private static final ItemShape TOKENS = ItemShape.of(20, 4, 6);
  private static final PicturePreparation BOXES =
      new PicturePreparation(
          PicturePreparation.Fit.PAD, null, null, null, null, null, new BoxLabel("YOLO"));

  private static Hyperparameters settings(String layers, String optimizer) {
    return Hyperparameters.of(1, 3, 0.01, 1)
        .with(HyperparameterCatalog.UNITS, List.of(9, 9, 17))
        .with(HyperparameterCatalog.LAYERS, layers)
        .with(HyperparameterCatalog.OPTIMIZER, optimizer);
  }

  private static NetworkLayout layout(Hyperparameters settings) {
    return NetworkLayout.of(ModelType.MLP, TOKENS, 2, BOXES, settings);
  }

  private static Batch batch(Network network) {
    Batch batch = RandomBatches.batch(network, 3, 1);
    DoubleStream labels =
        IntStream.range(0, 3)
            .mapToObj(item ->
                new ClassBox(item % 2, 1, new BoundingBox(0.2 * item, 0.1, 0.2 * item + 0.5, 0.7)))
            .flatMapToDouble(box ->
                Arrays.stream(
                    new PictureBoxes(BoundingBox.WHOLE, List.of(box), List.of())
                        .toLabel(PictureBoxes.valuesFor(1))));
    double[] values = labels.toArray();
    ChunkCodec codec =
        ChunkCodec.of(
            TOKENS, NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.Floats(values.length / 3));
    ByteBuffer raw =
        ByteBuffer.allocate(values.length * Double.BYTES + 3 * TOKENS.size() * Float.BYTES);
    for (int item = 0; item < 3; item++) {
      codec
          .labels()
          .write(Arrays.copyOfRange(values, item * values.length / 3, values.length), raw);
      for (int i = 0; i < TOKENS.size(); i++) {
        raw.putFloat(batch.features()[item * TOKENS.size() + i]);
      }
    }
    batch.clear();
    IntStream.range(0, 3).forEach(item -> batch.add(codec.unpack(raw.array()), item));
    return batch;
  }

  @ParameterizedTest
  @ValueSource(strings = {"auto", "conv 5, relu"})
  void trainsAndPredictsLikeDl4j(String layers) {
    Hyperparameters settings = settings(layers, "sgd");
    Network fast = Network.initialise(layout(settings), settings);
    Network dl4j = Network.withDl4jLayers(layout(settings), settings);
    Batch batch = batch(fast);

    for (int step = 0; step < 2; step++) {
      assertThat(fast.trainStep(batch)).isCloseTo(dl4j.trainStep(batch), within(1e-4));
    }

    assertThat(fast.parameters()).containsExactly(dl4j.parameters(), within(1e-5f));
    assertThat(fast.predict(batch)).containsExactly(dl4j.predict(batch), within(1e-4f));
    assertThat(dl4j.finish(dl4j.measure(batch))).hasSameSizeAs(fast.finish(fast.measure(batch)));
  }

  @Test
  void learnsTheBoxesOfABatch() {
    Hyperparameters settings = settings("auto", "muon");
    Network network = Network.initialise(layout(settings), settings);
    Batch batch = batch(network);

    double first = network.trainStep(batch);
    IntStream.range(0, 60).forEach(step -> network.trainStep(batch));

    assertThat(first).isCloseTo(network.layout().target().baselineLoss(), within(1.0));
    assertThat(network.trainingScore()).isEqualTo(ScoreMetric.MAP50.of(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dense 5", "conv 5, maxpool 2", "conv 5 padding 0"})
  void refusesLayersThatChangeTheGrid(String layers) {
    assertThatThrownBy(() -> layout(settings(layers, "adam")))
        .hasMessageContaining("a map with 4 rows and 6 columns");
  }
}
