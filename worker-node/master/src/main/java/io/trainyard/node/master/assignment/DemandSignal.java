package io.trainyard.node.master.assignment;

import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.time.MonotonicTimer;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a supervisor that a worker is needed, with a file that exists meanwhile. Looking for a file
 * costs an idle computer less than asking the master, and outlives a restart of either. One thread
 * calls {@link #update}.
 */
public final class DemandSignal {
  private static final Logger LOG = LoggerFactory.getLogger(DemandSignal.class);

  /** A run usually follows an upload, and the worker can start while the user confirms. */
  static final Duration AFTER_UPLOAD = Duration.ofSeconds(30);

  /** A worker that takes longer is reported as missing. */
  static final Duration START_TIME = Duration.ofSeconds(60);

  private final Optional<Path> file;
  private final LongSupplier uploads;
  private final MonotonicTimer timer;
  private long seenUploads;
  private long expectedUntil;
  private long lastMet;
  private @Nullable Boolean signalled;
  private volatile boolean overdue;

  /**
   * @param file empty if the workers always run
   * @param uploads grows whenever a user works on an upload
   */
  public DemandSignal(Optional<Path> file, LongSupplier uploads, MonotonicTimer timer) {
    this.file = file;
    this.uploads = uploads;
    this.timer = timer;
    this.expectedUntil = timer.nanoTime();
    this.lastMet = timer.nanoTime();
  }

  /** Returns whether it is normal that no worker is up. Safe for use by any thread. */
  public boolean isMetInTime() {
    return file.isPresent() && !overdue;
  }

  public void update(RunRegistry registry, int workersUp) {
    long now = timer.nanoTime();
    if (uploads.getAsLong() != seenUploads) {
      seenUploads = uploads.getAsLong();
      expectedUntil = now + AFTER_UPLOAD.toNanos();
    }
    boolean wanted = hasWork(registry) || now - expectedUntil < 0;
    if (!wanted || workersUp > 0) {
      lastMet = now;
    }
    overdue = now - lastMet > START_TIME.toNanos();
    if (file.isPresent() && !Objects.equals(signalled, wanted)) {
      signal(file.get(), wanted);
    }
  }

  /** A search submits its trials only when a worker is free. */
  private static boolean hasWork(RunRegistry registry) {
    return !registry.queued().lanes().isEmpty()
        || !registry.dispatched().isEmpty()
        || registry.searches().active().stream()
            .anyMatch(search -> search.phase() != Search.Phase.PAUSED);
  }

  private void signal(Path path, boolean wanted) {
    try {
      if (wanted) {
        Files.write(path, new byte[0]);
      } else {
        PatientFiles.delete(path);
      }
      signalled = wanted;
    } catch (IOException e) {
      // Each update tries again, and the health check reports a worker that does not start.
      LOG.atDebug().setCause(e).log("The demand for a worker cannot be written");
    }
  }
}
