package io.trainyard.node.store;

import com.datastax.oss.driver.api.core.cql.Row;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored embeddings, compressed. A row can be computed again from its chunk, so a damaged one
 * counts as missing, and nothing repairs it. Blocking; safe for use by any thread.
 */
public final class EmbeddingTable {
  private static final Logger log = LoggerFactory.getLogger(EmbeddingTable.class);
  private static final String INSERT =
      "INSERT INTO trainyard.embeddings (chunk_id, embedding, first_item, items, worker, bytes,"
          + " crc32c) VALUES (?, ?, ?, ?, ?, ?, ?)";
  private static final String SELECT =
      "SELECT worker, bytes, crc32c FROM trainyard.embeddings WHERE chunk_id = ? AND embedding = ?"
          + " AND first_item = ? AND items = ?";
  private static final String SELECT_CHUNKS =
      "SELECT DISTINCT chunk_id FROM trainyard.embeddings"
          + " WHERE token(chunk_id) > ? AND token(chunk_id) <= ?";
  private static final String DELETE = "DELETE FROM trainyard.embeddings WHERE chunk_id = ?";
  private static final int CHUNKS_PER_PAGE = 16;

  private final CassandraSession session;

  /**
   * An intact row.
   *
   * @param worker the worker that computed it
   */
  public record Entry(String worker, ByteBuffer raw) {}

  EmbeddingTable(CassandraSession session) {
    this.session = session;
  }

  /** Stores a row, in place of any earlier one. */
  public void write(EmbeddingKey key, Entry entry) {
    ByteBuffer stored = BlobCompression.ZSTD.encode(entry.raw());
    CassandraSession.await(
        session.write(
            session.bind(
                INSERT,
                key.chunkId(),
                key.embedding(),
                key.firstItem(),
                key.items(),
                entry.worker(),
                stored,
                Checksums.crc32c(stored))));
  }

  /** Reads all these rows at the same time; empty for each that is missing or damaged. */
  public List<Optional<Entry>> read(List<EmbeddingKey> keys) {
    List<CompletionStage<Optional<Row>>> requests = keys.stream().map(this::request).toList();
    return requests.stream()
        .map(request -> CassandraSession.await(request).flatMap(EmbeddingTable::decode))
        .toList();
  }

  private CompletionStage<Optional<Row>> request(EmbeddingKey key) {
    return session
        .read(session.bind(SELECT, key.chunkId(), key.embedding(), key.firstItem(), key.items()))
        .thenApply(rows -> rows.value().stream().findFirst());
  }

  private static Optional<Entry> decode(Row row) {
    ByteBuffer stored = row.getByteBuffer("bytes");
    String worker = row.getString("worker");
    if (stored == null || worker == null || Checksums.crc32c(stored) != row.getInt("crc32c")) {
      log.warn("Stored embeddings are damaged; they count as missing");
      return Optional.empty();
    }
    return BlobCompression.ZSTD.decode(stored).map(raw -> new Entry(worker, raw));
  }

  /** The ids of all chunks that have embeddings, read from a quorum. Slow. */
  List<String> chunkIds() {
    return TokenSlices.readAll(
            (from, to) ->
                session.readWithQuorum(
                    session.bind(SELECT_CHUNKS, from, to).setPageSize(CHUNKS_PER_PAGE)))
        .stream()
        .map(row -> Objects.requireNonNull(row.getString("chunk_id")))
        .toList();
  }

  /** Deletes the embeddings of a chunk, by all encoders. */
  void delete(String chunkId) {
    CassandraSession.await(session.write(session.bind(DELETE, chunkId)));
  }
}
