package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.store.blob.EmbeddingKey;
import io.trainyard.store.blob.EmbeddingRows;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The embeddings in a table, with one partition for each chunk. */
public record CassandraEmbeddings(CassandraSession session) implements EmbeddingRows {
  private static final String INSERT =
      "INSERT INTO trainyard.embeddings (chunk_id, embedding, first_item, items, worker, bytes,"
          + " crc32c) VALUES (?, ?, ?, ?, ?, ?, ?)";
  private static final String SELECT =
      "SELECT worker, bytes, crc32c FROM trainyard.embeddings WHERE chunk_id = ? AND embedding = ?"
          + " AND first_item = ? AND items = ?";
  private static final String SELECT_CHUNKS =
      "SELECT DISTINCT chunk_id FROM trainyard.embeddings"
          + " WHERE token(chunk_id) > ? AND token(chunk_id) <= ?";
  private static final String SELECT_KEYS =
      "SELECT embedding, first_item, items FROM trainyard.embeddings WHERE chunk_id = ?";
  private static final String DELETE = "DELETE FROM trainyard.embeddings WHERE chunk_id = ?";
  private static final int CHUNKS_PER_PAGE = 16;

  /** A node reads the bytes of each row on the page, too. */
  private static final int KEYS_PER_PAGE = 8;

  @Override
  public void write(EmbeddingKey key, Stored row) {
    BoundStatement insert =
        session.bind(
            INSERT,
            key.chunkId(),
            key.embedding(),
            key.firstItem(),
            key.items(),
            row.worker(),
            row.bytes(),
            row.crc32c());
    SlowStoreRetry.REAL_TIME.call(() -> CassandraSession.await(session.write(insert)));
  }

  /** Reads all these rows at the same time. */
  @Override
  public List<Optional<Stored>> read(List<EmbeddingKey> keys) {
    List<CompletionStage<Optional<Row>>> requests = keys.stream().map(this::request).toList();
    return requests.stream()
        .map(request -> CassandraSession.await(request).flatMap(CassandraEmbeddings::toStored))
        .toList();
  }

  private CompletionStage<Optional<Row>> request(EmbeddingKey key) {
    return session
        .read(session.bind(SELECT, key.chunkId(), key.embedding(), key.firstItem(), key.items()))
        .thenApply(rows -> rows.value().stream().findFirst());
  }

  private static Optional<Stored> toStored(Row row) {
    ByteBuffer bytes = row.getByteBuffer("bytes");
    String worker = row.getString("worker");
    return bytes == null || worker == null
        ? Optional.empty()
        : Optional.of(new Stored(worker, bytes, row.getInt("crc32c")));
  }

  @Override
  public List<EmbeddingKey> keysOf(String chunkId) {
    return session
        .readWithQuorum(session.bind(SELECT_KEYS, chunkId).setPageSize(KEYS_PER_PAGE))
        .stream()
        .map(row ->
            new EmbeddingKey(
                chunkId, Objects.requireNonNull(row.getString(0)), row.getInt(1), row.getInt(2)))
        .toList();
  }

  @Override
  public List<String> chunkIds() {
    return TokenSlices.readAll(session, SELECT_CHUNKS, CHUNKS_PER_PAGE)
        .map(row -> Objects.requireNonNull(row.getString("chunk_id")))
        .toList();
  }

  @Override
  public void delete(String chunkId) {
    session.writeAndWait(DELETE, chunkId);
  }
}
