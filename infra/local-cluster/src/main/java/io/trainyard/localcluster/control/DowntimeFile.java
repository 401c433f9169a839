package io.trainyard.localcluster.control;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.storage.BackupCommit;
import io.trainyard.localcluster.storage.Commit;
import io.trainyard.localcluster.storage.RestoreCommit;
import io.trainyard.system.file.DiskSync;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The content of {@code downtime.json}: the job and the restart that are pending while a home is
 * stopped. Only the holder of the launch lock changes it, and a job holds that lock to its end. So
 * whoever gets the lock and finds a job knows that it was interrupted.
 *
 * @param committed whether the job is to be finished; otherwise it is to be taken back
 * @param restart null if nothing ran
 */
public record DowntimeFile(
    @Nullable BackupCommit backup,
    @Nullable RestoreCommit restore,
    boolean committed,
    @Nullable Restart restart) {
  static DowntimeFile withoutJob(@Nullable Restart restart) {
    return new DowntimeFile(null, null, false, restart);
  }

  DowntimeFile with(@Nullable Commit commit, boolean isCommitted) {
    return new DowntimeFile(
        commit instanceof BackupCommit known ? known : null,
        commit instanceof RestoreCommit known ? known : null,
        isCommitted,
        restart);
  }

  DowntimeFile with(@Nullable Restart next) {
    return new DowntimeFile(backup, restore, committed, next);
  }

  public Optional<Commit> commit() {
    return Optional.ofNullable(backup != null ? backup : restore);
  }

  public static Optional<DowntimeFile> read(TrainyardHome home) {
    try {
      return Optional.of(Json.read(Files.readAllBytes(home.downtimeFile()), DowntimeFile.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new LocalClusterException(
          "The file %s cannot be read: %s. It records an unfinished backup or restore. Delete it, and repeat that command."
              .formatted(home.downtimeFile(), e.getMessage()),
          e);
    }
  }

  /** Writes the file, or deletes it if neither a job nor a restart is pending. */
  void write(TrainyardHome home) throws IOException {
    if (commit().isEmpty() && restart == null) {
      forget(home);
      return;
    }
    try {
      PrivateFile.writeJson(home.downtimeFile(), this);
      DiskSync.folder(home.folder());
    } catch (IOException e) {
      if (restore != null || Thread.currentThread().isInterrupted()) {
        throw e;
      }
      // Only a restore puts data at risk, and a full disk is a good reason for a backup.
      LoggerFactory.getLogger(DowntimeFile.class).warn("the downtime cannot be recorded", e);
      forget(home);
    }
  }

  /**
   * Deletes the record after a start or a requested stop. The caller holds the launch lock and has
   * called {@link InterruptedWork#settle}.
   */
  public static void forget(TrainyardHome home) throws IOException {
    if (PatientFiles.delete(home.downtimeFile())) {
      DiskSync.folder(home.folder());
    }
  }
}
