package io.trainyard.node.helper.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TemporaryFolder;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.item.parts.PartSpan;
import io.trainyard.data.item.parts.PartStore;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.encoder.PublishedWeights;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.engine.tuning.TunableEncoder;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.InMemoryExchange;
import io.trainyard.node.helper.MessageEnvelope;
import io.trainyard.node.helper.RunToHelp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A helper fine-tunes the published MiniLM, whose adapters follow the head in the parameters. */
@Tag("long")
class FineTuningHelperIT {
  private static final int ITEMS = 8;
  private static final Hyperparameters SETTINGS =
      FineTuningRecipe.inPlaceOf(
          new Hyperparameters(1, 8, 0.01, 1, Map.of("encoder", "minilm", "units", List.of(8))));
  private static final TablePreparation TEXTS =
      new TablePreparation(
          List.of(),
          List.of(),
          true,
          null,
          null,
          List.of(new TextColumn("text", "", true, 4096, 80)),
          null,
          null,
          null);
  private static final ModelProvenance MODEL =
      ModelProvenance.untrained(
          ModelType.MLP, "data", false, List.of(1), List.of("a", "b"), SETTINGS, TEXTS);

  private final InMemoryExchange exchange = new InMemoryExchange();
  @TempDir Path folder;

  @Test
  void reportsTheChangeOfTheHeadAndOfTheAdapters() throws IOException {
    try (TunableEncoder encoder = encoder();
        TaskExecutor helper = helper(encoder)) {
      float[] head = Network.initialise(MODEL.layout(), SETTINGS).parameters();
      FloatArray shared = encoder.initialParameters(head, 1);
      LocalTask task = new LocalTask(List.of(new PartSpan(0, 0, ITEMS)), 0, List.of(0.01, 0.01));
      var hold = new HelperMessage.HoldParts(ITEMS, List.of(0));
      helper.accept(
          new HelperMessage.TrainTasks(1, true, null, List.of(task), hold, 4, false),
          QuantizedDelta.between(FloatArray.zeros(shared.length()), shared, 8));
      assertThat(helper.canTrain()).isTrue();

      helper.trainNext(() -> false);

      String inbox = new ExchangeKeys("run", 1).ownerInbox();
      MessageEnvelope result =
          MessageEnvelope.receive(exchange, inbox, Duration.ZERO).orElseThrow();
      QuantizedDelta delta = new QuantizedDelta(result.payload());
      assertThat(delta.isCompleteFor(shared.length())).isTrue();
      FloatArray change = FloatArray.zeros(shared.length());
      delta.addTo(change, 1);
      float[] values = change.toArray();
      assertThat(IntStream.range(0, head.length).anyMatch(i -> values[i] != 0)).isTrue();
      assertThat(IntStream.range(head.length + 64, values.length).anyMatch(i -> values[i] != 0))
          .isTrue();
    }
  }

  private TunableEncoder encoder() throws IOException {
    return new TunableEncoder(
        SplitEncoder.of(MODEL.embedding().orElseThrow()).orElseThrow(),
        List.of(8, 2),
        new PublishedWeights(),
        item -> new ItemContent(new float[1], List.of(item % 2 == 0 ? "a good day" : "a bad day")),
        new TemporaryFolder(folder, 0));
  }

  private TaskExecutor helper(TunableEncoder encoder) {
    PartDataset data =
        new PartDataset(
            MODEL.layout(),
            ITEMS,
            PartStore.of(positions()),
            Network.fineTuning(encoder),
            Optional.empty(),
            () -> {});
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "data", SETTINGS, null, List.of(), null);
    return new TaskExecutor(
        new RunToHelp("run", 1, spec, "data"), data, ITEMS, "helper", exchange, System::nanoTime);
  }

  private static InMemorySplitData positions() {
    ByteBuffer bytes = ByteBuffer.allocate(6 * ITEMS);
    IntStream.range(0, ITEMS).forEach(item -> bytes.putChar((char) (item % 2)).putFloat(item));
    ChunkCodec codec =
        ChunkCodec.of(
            ItemShape.of(1), NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.ClassIndex(2));
    return new InMemorySplitData(List.of(codec.unpack(bytes.array())));
  }
}
