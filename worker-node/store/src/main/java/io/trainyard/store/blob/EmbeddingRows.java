package io.trainyard.store.blob;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The rows of the {@link EmbeddingTable}. Blocking; thread-safe. */
public interface EmbeddingRows {
  /**
   * A row as it is stored, intact or damaged.
   *
   * @param worker the worker that computed it
   */
  record Stored(String worker, ByteBuffer bytes, int crc32c) {
    public boolean isIntact() {
      return Checksums.crc32c(bytes) == crc32c;
    }
  }

  /** Replaces any earlier row. */
  void write(EmbeddingKey key, Stored row);

  /** Returns one entry for each key. */
  List<Optional<Stored>> read(List<EmbeddingKey> keys);

  List<EmbeddingKey> keysOf(String chunkId);

  /** The ids of all chunks that have embeddings. Slow. */
  List<String> chunkIds();

  void delete(String chunkId);
}
