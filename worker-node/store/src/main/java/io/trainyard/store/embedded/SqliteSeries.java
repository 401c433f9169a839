package io.trainyard.store.embedded;

import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.table.SeriesTable;
import java.util.Optional;

/** No write waits for the disk, because what a power cut loses is derived again. */
record SqliteSeries(Database database) implements SeriesTable {
  private static final String SELECT =
      "SELECT content FROM run_series WHERE run_id = ? AND name = ? AND attempt = ? AND part = ?";
  private static final String REPLACE = "REPLACE INTO run_series VALUES (?, ?, ?, ?, ?)";

  @Override
  public Optional<byte[]> read(Key key) {
    return database.read(sql ->
        sql.first(
            SELECT, row -> row.getBytes(1), key.runId(), key.name(), key.attempt(), key.part()));
  }

  @Override
  public void write(Key key, byte[] content) {
    database.update(
        Durability.LATER, REPLACE, key.runId(), key.name(), key.attempt(), key.part(), content);
  }

  @Override
  public void remove(String runId) {
    database.update(Durability.LATER, "DELETE FROM run_series WHERE run_id = ?", runId);
  }
}
