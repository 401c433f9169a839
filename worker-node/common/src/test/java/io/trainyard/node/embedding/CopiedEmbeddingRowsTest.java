package io.trainyard.node.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.data.item.TemporaryFolder;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EmbeddingKey;
import io.trainyard.store.blob.EmbeddingRows;
import io.trainyard.store.blob.EmbeddingRows.Stored;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.TestStores;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A row that is still read after the store has deleted it cannot have come from the store. */
class CopiedEmbeddingRowsTest {
  private static final EmbeddingKey FIRST = new EmbeddingKey("chunk", "encoder", 0, 1);
  private static final EmbeddingKey SECOND = new EmbeddingKey("chunk", "encoder", 1, 1);
  private static final EmbeddingKey MISSING = new EmbeddingKey("chunk", "encoder", 2, 1);

  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();
  private final EmbeddingRows store =
      stores.blobs(Clock.systemUTC(), new SimpleMeterRegistry()).embeddings().rows();
  @TempDir Path folder;

  @Test
  void readsEachRowFromTheStoreOnceAndItsOwnRowsNever() {
    store.write(FIRST, row(1, 2, 3));
    try (CopiedEmbeddingRows rows = copied(100)) {
      rows.write(SECOND, row(4, 5));
      assertThat(store.read(List.of(SECOND))).containsExactly(Optional.of(row(4, 5)));
      assertThat(rows.read(List.of(FIRST))).containsExactly(Optional.of(row(1, 2, 3)));
      store.delete("chunk");

      assertThat(rows.read(List.of(SECOND, MISSING, FIRST)))
          .containsExactly(Optional.of(row(4, 5)), Optional.empty(), Optional.of(row(1, 2, 3)));
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void seesARowThatAHelperStoresOrMendsLater() {
    store.write(FIRST, new Stored("worker", row(1).bytes(), 0));
    try (CopiedEmbeddingRows rows = copied(100)) {
      assertThat(rows.read(List.of(FIRST, SECOND)).get(1)).isEmpty();
      store.write(FIRST, row(1));
      store.write(SECOND, row(2));

      assertThat(rows.read(List.of(FIRST, SECOND)))
          .containsExactly(Optional.of(row(1)), Optional.of(row(2)));
    }
  }

  @Test
  void withoutRoomOnTheDiskTheStoreServesEachRead() {
    try (CopiedEmbeddingRows rows = copied(Long.MAX_VALUE)) {
      rows.write(FIRST, row(1));
      assertThat(rows.read(List.of(FIRST))).containsExactly(Optional.of(row(1)));
      store.delete("chunk");

      assertThat(rows.read(List.of(FIRST))).containsExactly(Optional.empty());
    }
  }

  private CopiedEmbeddingRows copied(long maxBytes) {
    return new CopiedEmbeddingRows(store, new TemporaryFolder(folder, 0), maxBytes);
  }

  private static Stored row(int... values) {
    ByteBuffer bytes = ByteBuffer.allocate(values.length);
    for (int value : values) {
      bytes.put((byte) value);
    }
    bytes.flip();
    return new Stored("worker", bytes, Checksums.crc32c(bytes));
  }
}
