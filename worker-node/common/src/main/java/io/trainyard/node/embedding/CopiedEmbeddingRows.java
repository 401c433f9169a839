package io.trainyard.node.embedding;

import io.trainyard.data.item.TemporaryFiles;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EmbeddingKey;
import io.trainyard.store.blob.EmbeddingRows;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the rows that pass through it into a temporary file, so that each crosses a slow link only
 * once. It lasts for one attempt, because a later one must notice rows that the store has lost. If
 * the file fails, the store serves all reads. Safe for use by any thread.
 */
public final class CopiedEmbeddingRows implements EmbeddingRows, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CopiedEmbeddingRows.class);

  private final EmbeddingRows store;
  private final TemporaryFiles files;
  private final long maxBytes;
  private final Map<EmbeddingKey, Copy> copies = new HashMap<>();
  private @Nullable RandomAccessFile file;
  private boolean closed;

  private record Copy(String worker, long position, int length, int crc32c) {}

  /**
   * @param maxBytes the size of all rows, for which the disk must have room
   */
  public CopiedEmbeddingRows(EmbeddingRows store, TemporaryFiles files, long maxBytes) {
    this.store = store;
    this.files = files;
    this.maxBytes = maxBytes;
  }

  @Override
  public void write(EmbeddingKey key, Stored row) {
    store.write(key, row);
    keep(key, row);
  }

  @Override
  public List<Optional<Stored>> read(List<EmbeddingKey> keys) {
    Map<EmbeddingKey, Stored> rows = new HashMap<>();
    keys.forEach(key -> copyOf(key).filter(Stored::isIntact).ifPresent(row -> rows.put(key, row)));
    List<EmbeddingKey> missing = keys.stream().filter(key -> !rows.containsKey(key)).toList();
    List<Optional<Stored>> fetched = store.read(missing);
    for (int i = 0; i < missing.size(); i++) {
      EmbeddingKey key = missing.get(i);
      fetched.get(i).ifPresent(row -> rows.put(key, row));
      fetched.get(i).filter(Stored::isIntact).ifPresent(row -> keep(key, row));
    }
    return keys.stream().map(key -> Optional.ofNullable(rows.get(key))).toList();
  }

  private synchronized Optional<Stored> copyOf(EmbeddingKey key) {
    Copy copy = copies.get(key);
    if (copy == null || file == null) {
      return Optional.empty();
    }
    try {
      byte[] bytes = new byte[copy.length()];
      file.seek(copy.position());
      file.readFully(bytes);
      return Optional.of(new Stored(copy.worker(), ByteBuffer.wrap(bytes), copy.crc32c()));
    } catch (IOException e) {
      giveUp(e);
      return Optional.empty();
    }
  }

  private synchronized void keep(EmbeddingKey key, Stored row) {
    if (closed) {
      return;
    }
    try {
      file = file == null ? files.create(maxBytes) : file;
      byte[] bytes = Checksums.toArray(row.bytes());
      long end = file.length();
      file.seek(end);
      file.write(bytes);
      copies.put(key, new Copy(row.worker(), end, bytes.length, row.crc32c()));
    } catch (IOException e) {
      giveUp(e);
    }
  }

  private void giveUp(IOException cause) {
    LOG.warn("Embeddings are read from the host each time: {}", cause.getMessage());
    close();
  }

  @Override
  public List<EmbeddingKey> keysOf(String chunkId) {
    return store.keysOf(chunkId);
  }

  @Override
  public List<String> chunkIds() {
    return store.chunkIds();
  }

  @Override
  public synchronized void delete(String chunkId) {
    copies.keySet().removeIf(key -> key.chunkId().equals(chunkId));
    store.delete(chunkId);
  }

  @Override
  public synchronized void close() {
    closed = true;
    copies.clear();
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      LOG.warn("The copy of the embeddings could not be closed", e);
    }
  }
}
