package io.trainyard.localcluster.mode;

import io.trainyard.contract.internal.text.NumberFormats;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.NothingChangedException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.install.SystemRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * What a start does.
 *
 * @param source whose data moves into the topology first; null if nothing moves
 * @param notes sentences for the user
 */
public record StartPlan(
    HomeMode mode, Topology topology, @Nullable Topology source, List<String> notes) {
  /** Room for the logs that the services allocate ahead, and a reserve. */
  private static final long SPARE_BYTES = 1_000_000_000L;

  public StartPlan {
    notes = List.copyOf(notes);
  }

  /** The topology whose services run for this start: those of a cluster also run for a move. */
  public Topology services() {
    return source != null && source.isCluster() ? source : topology;
  }

  /**
   * Checks the home. Changes nothing, so it may be called while the other mode still runs.
   *
   * @throws LocalClusterException if the start is refused
   */
  public void check() throws IOException {
    // The next start deletes the copy of a move that was killed.
    Path leftover = LocalClusterFolder.ofMove(mode.home()).root();
    long freed =
        source != null && Files.exists(leftover) ? size(new LocalClusterFolder(leftover)) : 0;
    check(mode.home().folder().toFile().getUsableSpace() + freed);
  }

  void check(long freeBytes) throws IOException {
    if (topology.isEmbedded() && mode.onNetworkDrive().getAsBoolean()) {
      throw new LocalClusterException(
          mode.networkDriveSentence()
              + " Set TRAINYARD_HOME to a folder on this computer"
              + SystemRequirements.ifClustersRun(", or start a cluster with `trainyard up`")
              + ".");
    }
    if (source != null) {
      checkMove(source, freeBytes);
    }
  }

  private void checkMove(Topology from, long freeBytes) throws IOException {
    LocalClusterFolder folder = LocalClusterFolder.of(mode.home(), from);
    if (from.isCluster() && Files.exists(folder.sharedClusterFile())) {
      throw new LocalClusterException(
          "The cluster is shared, and no computer can lend its cores to the embedded mode. Type"
              + " `trainyard unshare` first.");
    }
    // The factor is 2, because Cassandra first writes a log, and the target may compress less.
    long needed =
        2 * size(folder) / from.replicationFactor() * topology.replicationFactor() + SPARE_BYTES;
    if (freeBytes < needed) {
      throw new NothingChangedException(
          "Moving the data to %s needs %s of free space in %s, but there is only %s."
              .formatted(
                  topology.description(),
                  NumberFormats.ENGLISH.bytes(needed),
                  mode.home().folder(),
                  NumberFormats.ENGLISH.bytes(freeBytes)),
          null);
    }
  }

  /** Leaves out Kafka's indexes, which are large and sparse while it runs. */
  private static long size(LocalClusterFolder folder) throws IOException {
    LongAdder sum = new LongAdder();
    FileTree.forEachFile(
        folder.data(), (file, bytes) -> sum.add(file.toString().endsWith("index") ? 0 : bytes));
    return sum.sum();
  }
}
