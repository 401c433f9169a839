package io.trainyard.store.cassandra;

import io.trainyard.store.blob.Checksums;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.table.SeriesTable;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The index of curves, with one partition for each run. */
record CassandraSeries(CassandraSession session) implements SeriesTable {
  private static final String SELECT =
      "SELECT content FROM trainyard.run_series WHERE run_id = ? AND name = ? AND attempt = ? AND part = ?";
  private static final String INSERT =
      "INSERT INTO trainyard.run_series (run_id, name, attempt, part, content) VALUES (?, ?, ?, ?, ?)";

  @Override
  public Optional<byte[]> read(Key key) {
    var rows = session.readAndWait(SELECT, key.runId(), key.name(), key.attempt(), key.part());
    return rows.value().stream()
        .findFirst()
        .map(row -> row.getByteBuffer(0))
        .map(Checksums::toArray);
  }

  @Override
  public void write(Key key, byte[] content) {
    session.writeAndWait(
        INSERT, key.runId(), key.name(), key.attempt(), key.part(), ByteBuffer.wrap(content));
  }

  @Override
  public void remove(String runId) {
    session.writeAndWait("DELETE FROM trainyard.run_series WHERE run_id = ?", runId);
  }
}
