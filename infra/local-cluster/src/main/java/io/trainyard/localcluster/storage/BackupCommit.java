package io.trainyard.localcluster.storage;

import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Gives a backup its name once it is whole, so an earlier one of that name stays until then.
 *
 * @param part the absolute path under which it is written
 * @param file the absolute path that the user has chosen
 */
public record BackupCommit(String part, String file) implements Commit {
  @Override
  public String description() {
    return "backup";
  }

  @Override
  public List<Job.Step> finish(TrainyardHome home) {
    return List.of(this::rename);
  }

  private void rename() throws IOException {
    if (Files.exists(Path.of(part)) || !Files.exists(Path.of(file))) {
      PatientFiles.move(Path.of(part), Path.of(file), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** A rename that has failed has changed nothing. */
  @Override
  public void reopen(TrainyardHome home) {}

  /** A disk that has gone must not keep Trainyard from starting. */
  @Override
  public String takeBack(TrainyardHome home) {
    try {
      PatientFiles.delete(Path.of(part));
      return file + " was not written.";
    } catch (IOException e) {
      return "Delete the unfinished file " + part + ", which Trainyard cannot (" + e + ").";
    }
  }

  @Override
  public String result(TrainyardHome home) {
    return file + " is complete.";
  }
}
