package io.trainyard.store.embedded;

import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EmbeddingKey;
import io.trainyard.store.blob.EmbeddingRows;
import io.trainyard.store.embedded.Database.Durability;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The embeddings in a table. They can be computed again, so no write waits for the disk. */
record SqliteEmbeddings(Database database) implements EmbeddingRows {
  @Override
  public void write(EmbeddingKey key, Stored row) {
    database.update(
        Durability.LATER,
        "REPLACE INTO embeddings VALUES (?, ?, ?, ?, ?, ?, ?)",
        key.chunkId(),
        key.embedding(),
        key.firstItem(),
        key.items(),
        row.worker(),
        row.crc32c(),
        Checksums.toArray(row.bytes()));
  }

  @Override
  public List<Optional<Stored>> read(List<EmbeddingKey> keys) {
    return keys.stream().map(this::read).toList();
  }

  private Optional<Stored> read(EmbeddingKey key) {
    return database.read(sql ->
        sql.first(
            "SELECT worker, bytes, crc32c FROM embeddings"
                + " WHERE chunk_id = ? AND embedding = ? AND first_item = ? AND items = ?",
            row -> new Stored(row.getString(1), ByteBuffer.wrap(row.getBytes(2)), row.getInt(3)),
            key.chunkId(),
            key.embedding(),
            key.firstItem(),
            key.items()));
  }

  @Override
  public List<EmbeddingKey> keysOf(String chunkId) {
    return database.query(
        "SELECT embedding, first_item, items FROM embeddings WHERE chunk_id = ?",
        row -> new EmbeddingKey(chunkId, row.getString(1), row.getInt(2), row.getInt(3)),
        chunkId);
  }

  @Override
  public List<String> chunkIds() {
    return database.query("SELECT DISTINCT chunk_id FROM embeddings", row -> row.getString(1));
  }

  @Override
  public void delete(String chunkId) {
    database.update(Durability.LATER, "DELETE FROM embeddings WHERE chunk_id = ?", chunkId);
  }
}
