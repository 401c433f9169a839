package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.store.cassandra.session.CassandraRingState;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import java.util.List;
import java.util.Objects;

/**
 * Marks for blobs and datasets that need repair: written while a node was down, or lost. They are
 * in a small table, so that nobody needs to scan the blobs. Blocking. Safe for use by any thread.
 */
public record RepairMarks(CassandraSession session) {
  private static final String PARTITION = "all";

  /** Limit on the marks that are read; a read of a few thousand short rows is still small. */
  private static final int MAX_MARKS = 10_000;

  private static final String INSERT =
      "INSERT INTO trainyard.under_replicated (yard, kind, id, since)"
          + " VALUES (?, ?, ?, toTimestamp(now()))";
  private static final String SELECT =
      "SELECT kind, id, writetime(since) AS written_at FROM trainyard.under_replicated"
          + " WHERE yard = ? LIMIT "
          + MAX_MARKS;
  private static final String DELETE =
      "DELETE FROM trainyard.under_replicated USING TIMESTAMP ?"
          + " WHERE yard = ? AND kind = ? AND id = ?";

  public enum Kind {
    BLOB,
    DATASET,
    LOST
  }

  /** A mark. If it is set again later, that is another mark. */
  record Mark(Kind kind, String id, long writtenAt) {}

  public void add(Kind kind, String id) {
    session.writeAndWait(INSERT, PARTITION, kind.name(), id);
  }

  /** The marks that the reachable nodes know. */
  QuorumResult<List<Mark>> list() {
    QuorumResult<List<Row>> rows = session.readAndWait(SELECT, PARTITION);
    return new QuorumResult<>(toMarks(rows.value()), rows.quorum());
  }

  private static List<Mark> toMarks(List<Row> rows) {
    return rows.stream().map(RepairMarks::toMark).toList();
  }

  private static Mark toMark(Row row) {
    Kind kind = Kind.valueOf(Objects.requireNonNull(row.getString("kind")));
    return new Mark(kind, Objects.requireNonNull(row.getString("id")), row.getLong("written_at"));
  }

  /** All marks. If nodes are down, reads them from one node to answer soon. */
  List<Mark> listQuickly(CassandraRingState ring) {
    return ring.isComplete()
        ? list().value()
        : toMarks(session.readFromAnyNode(session.bind(SELECT, PARTITION)));
  }

  /** Removes a mark from every replica. A mark that was set again since then stays. */
  void remove(Mark mark) {
    session.writeWithQuorum(DELETE, mark.writtenAt(), PARTITION, mark.kind().name(), mark.id());
  }
}
