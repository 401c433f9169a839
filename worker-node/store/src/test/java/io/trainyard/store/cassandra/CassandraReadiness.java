package io.trainyard.store.cassandra;

import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.cassandra.session.CassandraSession;
import java.nio.ByteBuffer;
import java.time.Duration;

/** Waits until both nodes of a Cassandra pair are ready. */
final class CassandraReadiness {
  private static final Duration LONGEST = Duration.ofSeconds(90);

  private CassandraReadiness() {}

  /** A quorum may answer while the driver still has no connection to the second node. */
  static void awaitBothNodes(CassandraSession session) {
    await().atMost(LONGEST).until(() -> session.checkNodes().answering() == 2);
  }

  /** The first large rows may take a cold node longer than the timeout of a write. */
  static void awaitLargeWrites(CassandraSession session) {
    awaitBothNodes(session);
    BlobPartTable partTable = new BlobPartTable(session);
    ByteBuffer row = ByteBuffer.allocate(BlobPartTable.PART_BYTES);
    await()
        .atMost(LONGEST)
        .ignoreExceptionsInstanceOf(TrainyardException.class)
        .untilAsserted(() -> partTable.writeWithQuorum("first", 0, row, 1));
    partTable.deleteWrittenUntil("first", 2);
  }
}
