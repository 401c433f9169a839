package io.trainyard.store.cassandra;

import io.trainyard.store.cassandra.BlobPartTable.StoredPart;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * The parts of blobs as the Cassandra nodes store them, intact or damaged. Each read returns up to
 * {@value BlobPartTable#PARTS_PER_READ} parts by part number. Blocking; failures are
 * TrainyardExceptions.
 */
interface PartReplicas {
  @FunctionalInterface
  interface Replica {
    Map<Integer, StoredPart> read(int from);
  }

  /** Number of nodes that store each blob when all are up. */
  int replicas();

  /** One replica for each known node that should have the blob. */
  List<Replica> replicasOf(String id);

  /** Reads parts from a quorum; throws without one. */
  Map<Integer, StoredPart> readStoredParts(String id, int from);

  /** Writes a part with a given timestamp to a quorum; throws without one. */
  void writeWithQuorum(String id, int part, ByteBuffer bytes, long at);
}
