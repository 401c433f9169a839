package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import io.trainyard.store.table.StoredJson;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The table of published datasets. They are few, so all are in one partition: one read finds a
 * dataset by name or source, and one write publishes a dataset. Blocking. Safe for use by any
 * thread.
 */
public final class CassandraDatasets implements DatasetTable {
  private static final String PARTITION = "all";
  private static final String INSERT =
      "INSERT INTO trainyard.datasets (yard, id, name, description, sources) VALUES (?, ?, ?, ?,"
          + " ?)";
  private static final String SELECT =
      "SELECT id, description, sources FROM trainyard.datasets WHERE yard = ?";
  private static final String ADD_SOURCE =
      "UPDATE trainyard.datasets SET sources = sources + ? WHERE yard = ? AND id = ?";
  private static final String FIND =
      "SELECT id, description, sources, writetime(description) AS written_at"
          + " FROM trainyard.datasets WHERE yard = ? AND id = ?";
  private static final String INSERT_AT = INSERT + " USING TIMESTAMP ?";
  private static final String UPDATE_DESCRIPTION =
      "UPDATE trainyard.datasets USING TIMESTAMP ? SET description = ? WHERE yard = ? AND id = ?";
  private static final String DELETE = "DELETE FROM trainyard.datasets WHERE yard = ? AND id = ?";

  private final CassandraSession session;
  private final RepairMarks repairMarks;

  public CassandraDatasets(CassandraSession session) {
    this.session = session;
    this.repairMarks = new RepairMarks(session);
  }

  /** Writes the row. If too few nodes acknowledge it, marks it for repair and returns false. */
  @Override
  public boolean put(DatasetRow row) {
    DatasetView view = row.view();
    if (view.copies() < session.replicas()) {
      repairMarks.add(RepairMarks.Kind.DATASET, view.id());
    }
    return writeAndMark(view.id(), session.bind(INSERT, values(row)));
  }

  private static Object[] values(DatasetRow row) {
    DatasetView view = row.view();
    return new Object[] {PARTITION, view.id(), view.name(), Json.text(view), row.sources()};
  }

  private boolean writeAndMark(String id, BoundStatement write) {
    boolean full =
        SlowStoreRetry.REAL_TIME.call(() -> CassandraSession.await(session.write(write)));
    if (!full) {
      repairMarks.add(RepairMarks.Kind.DATASET, id);
    }
    return full;
  }

  @Override
  public void addSource(String id, String source) {
    writeAndMark(id, session.bind(ADD_SOURCE, Set.of(source), PARTITION, id));
  }

  @Override
  public Listing list() {
    QuorumResult<List<Row>> result = session.readAndWait(SELECT, PARTITION);
    return new Listing(toDatasetRows(result.value()), result.quorum());
  }

  @Override
  public List<DatasetRow> allWithQuorum() {
    return toDatasetRows(session.readWithQuorum(session.bind(SELECT, PARTITION)));
  }

  private static List<DatasetRow> toDatasetRows(List<Row> rows) {
    return rows.stream().flatMap(row -> toDatasetRow(row).stream()).toList();
  }

  /** Returns empty for the remains of a row to which a source was added during its deletion. */
  private static Optional<DatasetRow> toDatasetRow(Row row) {
    Set<String> sources = row.getSet("sources", String.class);
    return Optional.ofNullable(row.getString("description"))
        .map(view ->
            new DatasetRow(
                StoredJson.read(view, DatasetView.class), sources == null ? Set.of() : sources));
  }

  /**
   * Writes the row to every replica and then updates its number of copies. Uses the timestamp of
   * the row that was read, so that a row deleted meanwhile stays deleted. Returns false if there is
   * no row.
   */
  boolean writeToAllReplicas(String id) {
    List<Row> rows = session.readWithQuorum(session.bind(FIND, PARTITION, id));
    Optional<DatasetRow> found = toDatasetRows(rows).stream().findFirst();
    if (found.isEmpty()) {
      return false;
    }
    long writtenAt = rows.get(0).getLong("written_at");
    Object[] values = values(found.get());
    Object[] timed = Arrays.copyOf(values, values.length + 1);
    timed[values.length] = writtenAt;
    String whole = Json.text(found.get().view().withCopies(session.replicas()));
    session.writeWithQuorum(INSERT_AT, timed);
    session.writeWithQuorum(UPDATE_DESCRIPTION, writtenAt + 1, whole, PARTITION, id);
    return true;
  }

  @Override
  public void remove(String id) {
    session.writeAndWait(DELETE, PARTITION, id);
  }
}
