package io.trainyard.cli.cluster;

import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the data of the local cluster. It only touches folders with the marker file that the
 * cluster writes.
 *
 * @param folders of all topologies, and those that were moved aside
 */
record LocalClusterDataPurge(List<Path> folders) {
  LocalClusterDataPurge {
    folders = List.copyOf(folders);
  }

  /**
   * @param kind limits it to the embedded mode or to the local clusters; null for both
   */
  static LocalClusterDataPurge of(TrainyardHome home, @Nullable ClusterKind kind)
      throws IOException {
    String embedded = LocalClusterFolder.of(home, Topology.embedded()).root().toString();
    List<Path> folders = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(home.folder(), "box-*")) {
      for (Path folder : found) {
        boolean chosen =
            kind == null
                || (kind == ClusterKind.EMBEDDED) == folder.toString().startsWith(embedded);
        if (chosen && Files.exists(folder.resolve(LocalClusterFolder.FINGERPRINT_FILE))) {
          folders.add(folder);
        }
      }
    }
    return new LocalClusterDataPurge(folders);
  }

  String describe() throws IOException {
    long bytes = 0;
    for (Path folder : folders) {
      bytes += FileTree.size(folder);
    }
    return folders.isEmpty()
        ? "nothing"
        : folders.stream().map(Path::toString).collect(Collectors.joining(", "))
            + " ("
            + LocalClusterStatusPrinter.memoryText(bytes)
            + ")";
  }

  void deleteAll() throws IOException {
    for (Path folder : folders) {
      PatientFiles.deleteTree(folder);
    }
  }
}
