package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.DataLayoutFingerprint;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.PrivateFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * The folder for the cluster of another computer, within the user's Trainyard folder. It has the
 * secrets of that cluster, and shares caches with the user's own one.
 */
public record JoinedHome(TrainyardHome own) {
  private static final long NEEDED_BYTES = 1L << 30;

  public boolean exists() {
    return folder().isJoined();
  }

  public LocalClusterFolder folder() {
    return new LocalClusterFolder(own.joined().resolve("box-" + Topology.joined(0).name()));
  }

  /** Throws if there is no space, before a token is used up. */
  public void checkSpace() throws IOException {
    long free = Files.getFileStore(own.folder()).getUsableSpace();
    if (free < NEEDED_BYTES) {
      throw new LocalClusterException(
          "The disk with "
              + own.folder()
              + " has less than 1 GB of free space, which workers need.");
    }
  }

  /** The file of the joined cluster is written last: it makes this folder the active one. */
  public void create(JoinedCluster cluster) throws IOException {
    Path root = own.joined();
    PrivateFolder.create(root);
    // On Windows, only administrators may make links.
    if (root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      linkSharedFolders(root);
    }
    LocalClusterFolder folder = folder();
    var _ = folder.prepare(DataLayoutFingerprint.of(Topology.joined(1)), Clock.systemUTC());
    Membership membership = cluster.membership();
    PrivateFile.write(folder.root().resolve("kafka-cluster-id"), membership.clusterId());
    PrivateFile.write(folder.root().resolve("service-password"), membership.servicePassword());
    PrivateFile.write(root.resolve(own.tokenFile().getFileName()), membership.accessToken() + "\n");
    cluster.write(folder.joinedClusterFile());
  }

  private void linkSharedFolders(Path root) throws IOException {
    for (String shared : List.of("cache", "bin", "compose")) {
      Path link = root.resolve(shared);
      if (!Files.isSymbolicLink(link)) {
        Files.createDirectories(own.folder().resolve(shared));
        Files.createSymbolicLink(link, Path.of("..", shared));
      }
    }
  }
}
