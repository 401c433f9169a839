package io.trainyard.node.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.store.blob.EmbeddingTable;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.TestStores;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class StoredEmbeddingsTest {
  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();

  @Test
  void onlyMissingEmbeddingsNeedRoomOnTheDisk() {
    NumberedPictures pictures = new NumberedPictures(28, 95);
    EmbeddingTable table = stores.blobs(Clock.systemUTC(), new SimpleMeterRegistry()).embeddings();
    StoredEmbeddings stored = new StoredEmbeddings(table, pictures.manifest, pictures.embedding);
    assertThat(stored.estimateMissingBytes()).isEqualTo(100 * (2 + 4 * 384));

    try (EncodedDataset dataset = pictures.on("worker-1", table, () -> {})) {
      dataset.run(List.copyOf(dataset.missing(() -> {}).keySet()), () -> {});
    }

    assertThat(stored.estimateMissingBytes()).isZero();
  }
}
