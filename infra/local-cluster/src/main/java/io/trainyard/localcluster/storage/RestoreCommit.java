package io.trainyard.localcluster.storage;

import io.trainyard.localcluster.certificate.LocalSecrets;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.PrivateFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.DiskSync;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * Exchanges the data of a home for an unpacked backup, only by renaming. Before the commit, the
 * former data leaves the home; afterwards the restored data enters it. So the two never mix.
 *
 * @param former the name of the folder that receives the former data
 */
public record RestoreCommit(String former) implements Commit {
  @Override
  public String description() {
    return "restore";
  }

  public Path formerIn(TrainyardHome home) {
    return home.folder().resolve(former);
  }

  /** The steps before the commit. */
  List<Job.Step> moveAside(TrainyardHome home) {
    List<Job.Step> steps = new ArrayList<>();
    steps.add(() -> PrivateFolder.create(formerIn(home)));
    steps.addAll(moves(home, home.folder(), formerIn(home)));
    return steps;
  }

  /** Ends the sharing, since the backup does not know who has lost access since. */
  @Override
  public List<Job.Step> finish(TrainyardHome home) {
    List<Job.Step> steps = new ArrayList<>(moves(home, Restore.unpacked(home), home.folder()));
    steps.add(() -> requireData(home));
    steps.add(() -> PrivateFile.write(home.restoredFile(), ""));
    LocalSecrets before = new LocalSecrets(new TrainyardHome(formerIn(home)));
    steps.add(() -> new LocalSecrets(home).replace(before.areShared()));
    steps.add(() -> PatientFiles.deleteTree(Restore.unpacked(home)));
    return steps;
  }

  /** The user may have deleted the unpacked files after a crash. */
  private static void requireData(TrainyardHome home) throws IOException {
    if (Backup.ROOTS.stream()
        .noneMatch(name -> new LocalClusterFolder(home.folder().resolve(name)).hasData())) {
      throw new NoSuchFileException(Restore.unpacked(home).toString());
    }
  }

  @Override
  public void reopen(TrainyardHome home) throws IOException {
    PrivateFolder.create(Restore.unpacked(home));
    for (String name : Backup.ROOTS) {
      if (!Files.exists(Restore.unpacked(home).resolve(name))) {
        move(home, home.folder().resolve(name), Restore.unpacked(home));
      }
    }
  }

  @Override
  public String takeBack(TrainyardHome home) throws IOException {
    for (String name : Backup.ROOTS) {
      move(home, formerIn(home).resolve(name), home.folder());
    }
    if (Files.isDirectory(formerIn(home))) {
      PatientFiles.deleteTree(formerIn(home));
    }
    PatientFiles.deleteTree(Restore.unpacked(home));
    return "The data is as it was before.";
  }

  @Override
  public String result(TrainyardHome home) {
    return "The former data stays in %s until `trainyard storage --delete-former` deletes it."
        .formatted(formerIn(home));
  }

  private static List<Job.Step> moves(TrainyardHome home, Path from, Path to) {
    return Backup.ROOTS.stream()
        .<Job.Step>map(name -> () -> move(home, from.resolve(name), to))
        .toList();
  }

  /** An earlier version, which knows nothing of this work, may have started in between. */
  private static void move(TrainyardHome home, Path entry, Path folder) throws IOException {
    if (Files.notExists(entry, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    Path target = folder.resolve(entry.getFileName());
    LockFile stopped = home.lockCluster();
    try (stopped) {
      if (Files.isDirectory(target)) {
        PatientFiles.move(target, new LocalClusterFolder(target).aside(Clock.systemUTC()));
      }
      PatientFiles.move(entry, target, StandardCopyOption.ATOMIC_MOVE);
      DiskSync.folder(folder);
      DiskSync.folder(home.folder());
    }
  }
}
