package io.trainyard.store.move;

import io.trainyard.store.Stores;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EmbeddingKey;
import io.trainyard.store.blob.EmbeddingRows;
import java.util.List;
import java.util.function.BiConsumer;

record EmbeddingsPiece(String chunkId) implements Piece {
  @Override
  public String name() {
    return "the embeddings of chunk %.12s".formatted(chunkId);
  }

  @Override
  public long weight() {
    return 1 << 20;
  }

  @Override
  public void copy(Stores from, Stores to) {
    forEach(from, to.blobs().embeddings().rows()::write);
  }

  @Override
  public void addTo(Fingerprint fingerprint, Stores stores) {
    forEach(
        stores,
        (key, row) ->
            fingerprint.add(key, row.worker(), row.crc32c(), Checksums.toArray(row.bytes())));
  }

  private void forEach(Stores stores, BiConsumer<EmbeddingKey, EmbeddingRows.Stored> action) {
    EmbeddingRows rows = stores.blobs().embeddings().rows();
    for (EmbeddingKey key : rows.keysOf(chunkId)) {
      rows.read(List.of(key)).get(0).ifPresent(row -> action.accept(key, row));
    }
  }
}
