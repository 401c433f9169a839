package io.trainyard.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PeerNetworkTest {
  private static final ItemShape DIGIT = ItemShape.of(28, 28);

  @ParameterizedTest
  @EnumSource
  void hasAsManyParametersAsTheNetworkOfTrainyard(ModelType model) {
    Hyperparameters defaults = Hyperparameters.defaultsOf(model);
    Network trainyard = Network.initialise(NetworkLayout.of(model, DIGIT, 10, defaults), defaults);

    try (PeerNetwork peer = new PeerNetwork(model, defaults, DIGIT, 10)) {
      assertThat(peer.parameters()).isEqualTo(trainyard.parameterCount());
    } finally {
      trainyard.release();
    }
  }

  @ParameterizedTest
  @EnumSource
  void learnsAFewDigits(ModelType model) throws IOException {
    InMemorySplitData digits = digits(200);
    ExportedDataset dataset = new ExportedDataset(DIGIT, 10, digits, digits);

    PeerResult result =
        new PeerTraining(dataset, model, new Hyperparameters(30, 20, 0.003, 1)).run(1);

    assertThat(result.accuracy()).isGreaterThan(0.9);
    assertThat(result.imagesPerSecond()).isPositive();
    assertThat(result.threads()).isEqualTo(1);
  }

  private static InMemorySplitData digits(int items) throws IOException {
    ChunkCodec codec = new ChunkCodec(DIGIT, 10);
    List<Chunk> chunks = new ArrayList<>();
    codec.pack(
        new SyntheticDigits(items, 1),
        LongStream.range(0, items).iterator(),
        (raw, count) -> chunks.add(codec.unpack(raw)));
    return new InMemorySplitData(chunks);
  }
}
