package io.trainyard.localcluster.storage;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.DowntimeFile;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What a restore, a move, a start or a recovery has moved aside. Only the user deletes it. */
public record FormerData(TrainyardHome home) {
  private static final String OF_RESTORES = Restore.BEFORE + ".*|" + Restore.UNPACKED;

  public List<Path> folders() throws IOException {
    return Stream.concat(
            in(home.folder(), OF_RESTORES + "|box-.*\\.old-.*").stream(), databases().stream())
        .toList();
  }

  /** Returns the former data that {@code down --purge} does not delete. */
  public List<Path> leftByRestores() throws IOException {
    return in(home.folder(), OF_RESTORES);
  }

  /** Returns the replaced databases, which lie among the current data. */
  List<Path> databases() throws IOException {
    return in(LocalClusterFolder.of(home, Topology.embedded()).embeddedStore(), "replaced-.*");
  }

  /** Deletes those of the {@link #folders} to which the user has agreed. */
  public void delete(List<Path> agreed) throws IOException {
    LockFile idle = LockFile.tryAcquire(home.launchLock()).orElseThrow(FormerData::busy);
    try (idle) {
      // An unfinished restore keeps the only copy of the data in such a folder.
      if (DowntimeFile.read(home).flatMap(DowntimeFile::commit).isPresent()) {
        throw busy();
      }
      refuseAfterUnrecordedRestore();
      for (Path folder : folders()) {
        if (agreed.contains(folder)) {
          PatientFiles.deleteTree(folder);
        }
      }
    }
  }

  /**
   * Versions up to 0.5.0 did not record a restore, so only these folders show an unfinished one.
   */
  private void refuseAfterUnrecordedRestore() throws IOException {
    List<Path> folders = leftByRestores();
    if (folders.size() > 1 && folders.contains(Restore.unpacked(home))) {
      throw new LocalClusterException(
          "An earlier version did not finish a restore, so these folders may have the only copy of your data: %s. Restore the backup again, or delete them by hand."
              .formatted(folders));
    }
  }

  private static LocalClusterException busy() {
    return new LocalClusterException(
        "A backup, a restore or a start has not ended yet; try again afterwards.");
  }

  private static List<Path> in(Path folder, String names) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(entry -> entry.getFileName().toString().matches(names))
          .filter(Files::isDirectory)
          .sorted()
          .toList();
    }
  }
}
