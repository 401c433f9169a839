package io.trainyard.faults;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.store.blob.EmbeddingKey;
import java.util.List;
import java.util.Objects;

/** The results of the jobs of encoding, as Cassandra has them. */
record EmbeddingRows(CqlSession cassandra) {
  private static final String SELECT =
      "SELECT chunk_id, embedding, first_item, items, worker, WRITETIME(worker) AS written"
          + " FROM trainyard.embeddings";

  /** A job that is done again gives an unequal result, because that is written later. */
  record Result(EmbeddingKey job, String worker, long writtenAt) {}

  List<Result> all() {
    return cassandra.execute(SELECT).map(EmbeddingRows::resultOf).all();
  }

  /** Makes the next run encode all of its items. */
  void deleteAll() {
    all().stream()
        .map(result -> result.job().chunkId())
        .distinct()
        .forEach(
            id -> cassandra.execute("DELETE FROM trainyard.embeddings WHERE chunk_id = ?", id));
  }

  private static Result resultOf(Row row) {
    EmbeddingKey job =
        new EmbeddingKey(
            text(row, "chunk_id"),
            text(row, "embedding"),
            row.getInt("first_item"),
            row.getInt("items"));
    return new Result(job, text(row, "worker"), row.getLong("written"));
  }

  private static String text(Row row, String column) {
    return Objects.requireNonNull(row.getString(column), column);
  }
}
