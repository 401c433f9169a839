package io.trainyard.store.cassandra;

import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.cassandra.RepairMarks.Kind;
import io.trainyard.store.cassandra.RepairMarks.Mark;
import io.trainyard.store.cassandra.session.CassandraRingState;
import io.trainyard.store.cassandra.session.CassandraSession;
import java.util.List;

/** Reports how many blobs are under-replicated or lost. Blocking. Safe for use by any thread. */
public record ReplicationReport(CassandraSession session) {
  /** Limit on the lost blobs that are described; each costs a read. */
  private static final int MAX_DESCRIPTIONS = 3;

  /**
   * Number of blobs and datasets that need repair.
   *
   * @param underReplicated blobs and datasets with too few replicas
   * @param lost blobs whose replicas are all damaged
   * @param descriptions descriptions of some lost blobs, for people
   */
  public record Summary(int underReplicated, int lost, List<String> descriptions) {
    public static final Summary ALL_INTACT = new Summary(0, 0, List.of());

    public Summary {
      descriptions = List.copyOf(descriptions);
    }
  }

  /** The current numbers. If nodes are down, reads them from one node to answer soon. */
  public Summary summarize(CassandraRingState ring) {
    List<Mark> known = new RepairMarks(session).listQuickly(ring);
    List<Mark> lost = known.stream().filter(mark -> mark.kind() == Kind.LOST).toList();
    return new Summary(
        known.size() - lost.size(),
        lost.size(),
        lost.stream().limit(MAX_DESCRIPTIONS).map(mark -> describe(mark.id(), ring)).toList());
  }

  private String describe(String id, CassandraRingState ring) {
    String bare = "blob %.12s".formatted(id);
    return ring.isComplete()
        ? new BlobTable(session).find(id).value().map(BlobRecord::describe).orElse(bare)
        : bare;
  }
}
