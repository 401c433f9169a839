package io.trainyard.store.blob;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored embeddings, compressed. A row can be computed again from its chunk, so a damaged one
 * counts as missing, and nothing repairs it. Blocking; safe for use by any thread.
 */
public record EmbeddingTable(EmbeddingRows rows) {
  private static final Logger log = LoggerFactory.getLogger(EmbeddingTable.class);

  /**
   * An intact row.
   *
   * @param worker the worker that computed it
   */
  public record Entry(String worker, ByteBuffer raw) {}

  /** Stores a row, in place of any earlier one. */
  public void write(EmbeddingKey key, Entry entry) {
    ByteBuffer stored = BlobCompression.ZSTD.encode(entry.raw());
    rows.write(key, new EmbeddingRows.Stored(entry.worker(), stored, Checksums.crc32c(stored)));
  }

  /** Returns empty for each row that is missing or damaged. */
  public List<Optional<Entry>> read(List<EmbeddingKey> keys) {
    return rows.read(keys).stream().map(row -> row.flatMap(EmbeddingTable::decode)).toList();
  }

  private static Optional<Entry> decode(EmbeddingRows.Stored row) {
    if (!row.isIntact()) {
      log.warn("Stored embeddings are damaged; they count as missing");
      return Optional.empty();
    }
    return BlobCompression.ZSTD.decode(row.bytes()).map(raw -> new Entry(row.worker(), raw));
  }
}
