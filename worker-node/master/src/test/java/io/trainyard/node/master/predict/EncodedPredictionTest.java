package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.kind.Item;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.embedding.EncodingJob;
import io.trainyard.node.run.RunScenario;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses a real head behind a fake encoder. All 100 test items are white and of class 0. */
class EncodedPredictionTest implements TestData {
  private static final int ITEMS = 100;
  private static final DatasetSplit NONE = new DatasetSplit(0, List.of());
  private static final DatasetManifest MANIFEST =
      DatasetManifest.ofPictures(
          List.of(4, 4),
          SmallModel.LABELS,
          false,
          NONE,
          NONE,
          new DatasetSplit(ITEMS, List.of("c".repeat(64))));
  private static final Item WHITE = new Item.Values(Collections.nCopies(16, 255), 0);

  private final FakeEncoder encoder = new FakeEncoder();
  private final PredictionService service;
  private boolean embeddingsAreStored = true;

  EncodedPredictionTest() throws IOException {
    byte[] file = SmallModel.head();
    RunScenario scenario = new RunScenario();
    Owner owner = scenario.worker("worker-1");
    scenario
        .running("run", owner)
        .then(new JournalEvent.Succeeded("run", 1, owner, SmallModel.result("model", file.length)));
    StoredModelLoader loader =
        new StoredModelLoader((id, out) -> {
          out.write(file);
          return true;
        });
    service =
        new PredictionService(
            scenario::registry,
            loader,
            encoder.loaded,
            id -> MANIFEST,
            this,
            Runnable::run,
            () -> 0);
  }

  @AfterEach
  void stop() {
    encoder.thread.shutdownNow();
  }

  @Test
  void findsTestItemsByTheirStoredEmbeddings() throws IOException {
    int answer = answerToWhite();

    assertThat(service.testItems("run", 0, answer).samples()).hasSize(30);
    assertThat(service.testItems("run", 0, (answer + 1) % 3).samples()).isEmpty();
    assertThat(encoder.batches).as("only the single prediction").containsExactly(1);
  }

  @Test
  void encodesOnlyAFewTestItemsIfNoEmbeddingsAreStored() throws IOException {
    embeddingsAreStored = false;
    int answer = answerToWhite();
    assertThat(service.testItems("run", 0, answer).samples()).isNotEmpty();
    encoder.batches.clear();

    assertThat(service.testItems("run", 0, (answer + 1) % 3).samples()).isEmpty();

    assertThat(encoder.batches.stream().mapToInt(items -> items).sum()).isBetween(1, ITEMS - 1);
  }

  private int answerToWhite() {
    return service.predict("run", WHITE).classes().get(0).index();
  }

  @Override
  public Stream<Chunk> chunks(DatasetManifest manifest) {
    byte[] white = new byte[16];
    Arrays.fill(white, (byte) 255);
    ByteBuffer raw = ByteBuffer.allocate(ITEMS * 18);
    IntStream.range(0, ITEMS).forEach(item -> raw.putShort((short) 0).put(white));
    return Stream.of(
        ChunkCodec.of(
                ItemShape.of(4, 4), NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(3))
            .unpack(raw.array()));
  }

  @Override
  public Optional<Chunk> embeddings(
      DatasetManifest manifest, Embedding embedding, EncodingJob job) {
    ByteBuffer raw = ByteBuffer.allocate(job.items() * (2 + 4 * embedding.size()));
    for (int item = 0; item < job.items(); item++) {
      raw.putShort((short) 0);
      IntStream.range(0, embedding.size()).forEach(number -> raw.putFloat(1));
    }
    ChunkCodec codec =
        ChunkCodec.of(
            ItemShape.of(embedding.size()),
            NumberFormat.FLOAT,
            TextSlots.NONE,
            new LabelCodec.ClassIndex(3));
    return embeddingsAreStored ? Optional.of(codec.unpack(raw.array())) : Optional.empty();
  }
}
