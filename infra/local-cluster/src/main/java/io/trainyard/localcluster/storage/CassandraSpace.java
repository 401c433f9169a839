package io.trainyard.localcluster.storage;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;

/**
 * What Cassandra keeps of blobs beyond those that exist.
 *
 * @param deleted bytes that stay in its files until a compaction
 * @param commitLog bytes of recent writes, also of those that were deleted since
 */
record CassandraSpace(long deleted, long commitLog) {
  /** Keys, indexes and checksums add less than this fraction. */
  private static final double MAX_OVERHEAD = 0.01;

  private static final long MAX_FIXED_OVERHEAD = 1_000_000;

  /** Takes the bytes of the blobs that exist, without their replicas. */
  static CassandraSpace of(TrainyardHome home, Topology topology, long blobs) throws IOException {
    long table = bytesIn(home, topology, "blob_parts-");
    long log = bytesIn(home, topology, "commitlog");
    long excess = table - blobs * topology.replicationFactor();
    // The newest blobs are only in the commit log, and must not count twice.
    return new CassandraSpace(
        excess > MAX_OVERHEAD * table + MAX_FIXED_OVERHEAD ? excess : 0,
        Math.max(0, log + Math.min(0, excess)));
  }

  private static long bytesIn(TrainyardHome home, Topology topology, String folderPrefix)
      throws IOException {
    LongAdder sum = new LongAdder();
    for (int number = 1; number <= topology.cassandraNodes(); number++) {
      Path node =
          LocalClusterFolder.of(home, topology).data(new Service(ServiceKind.CASSANDRA, number));
      FileTree.forEachFile(
          node,
          (file, bytes) -> {
            String folder = file.getName(file.getNameCount() - 2).toString();
            sum.add(folder.startsWith(folderPrefix) ? bytes : 0);
          });
    }
    return sum.sum();
  }
}
