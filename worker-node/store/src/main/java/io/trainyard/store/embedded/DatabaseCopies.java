package io.trainyard.store.embedded;

import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps two recent copies of the database, in at most a hundredth of the time. Thread-safe. */
final class DatabaseCopies {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseCopies.class);
  private static final Duration MIN_PAUSE = Duration.ofMinutes(1);
  private static final int PAUSE_PER_COST = 100;

  private final StoreFolder folder;
  private final InstantSource clock;
  private Instant lastAt = Instant.EPOCH;
  private Duration pause = Duration.ZERO;

  DatabaseCopies(StoreFolder folder, InstantSource clock) {
    this.folder = folder;
    this.clock = clock;
  }

  synchronized void copyIfDue() {
    if (Duration.between(lastAt, clock.instant()).abs().compareTo(pause) >= 0) {
      copyIfChanged();
    }
  }

  synchronized void copyIfChanged() {
    // The cost is not measured by the clock, which goes on while the computer sleeps.
    long began = System.nanoTime();
    try {
      List<Path> earlier = folder.copies();
      if (earlier.isEmpty() || !isCurrent(new DatabaseFile(earlier.get(0)))) {
        Path copy = new CopyWriter(folder).write(folder.database(), folder.database());
        deleteSuperseded(earlier, new DatabaseFile(copy));
      }
    } catch (SQLException | IOException e) {
      LOG.warn(
          "No copy of the database was made. {}",
          StorageFailure.of(folder.database(), e).getMessage());
    }
    lastAt = clock.instant();
    pause =
        Collections.max(
            List.of(MIN_PAUSE, Duration.ofNanos((System.nanoTime() - began) * PAUSE_PER_COST)));
  }

  private boolean isCurrent(DatabaseFile copy) throws SQLException, IOException {
    List<String> revision = new DatabaseFile(folder.database()).read(DatabaseFile::revision);
    return copy.holdsUndamaged(sql -> DatabaseFile.revision(sql).equals(revision));
  }

  /** A copy with events that the new one lacks is never deleted. */
  private static void deleteSuperseded(List<Path> earlier, DatabaseFile copy)
      throws SQLException, IOException {
    for (Path old : earlier.stream().skip(1).toList()) {
      if (copy.continues(new DatabaseFile(old))) {
        PatientFiles.delete(old);
      }
    }
  }
}
