package io.trainyard.localcluster.process;

import io.trainyard.contract.internal.file.LockFile;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A lock file that lets only one process at a time run a local cluster in a home folder. The
 * operating system releases it when that process dies.
 */
public final class HomeLock implements AutoCloseable {
  private final LockFile lock;

  private HomeLock(LockFile lock) {
    this.lock = lock;
  }

  /**
   * Holds the lock until it is closed.
   *
   * @throws LocalClusterException if another process holds it
   */
  public static HomeLock acquire(Path file) throws IOException {
    return tryAcquire(file).orElseThrow(() -> alreadyHeld(file));
  }

  /** Returns empty if the lock is held. */
  public static Optional<HomeLock> tryAcquire(Path file) throws IOException {
    return LockFile.tryAcquire(file).map(HomeLock::new);
  }

  /**
   * Like {@link #acquire(Path)}, but waits for a process that is about to exit.
   *
   * @throws LocalClusterException if another process holds the lock for longer
   */
  public static HomeLock acquire(Path file, Duration longest)
      throws IOException, InterruptedException {
    return new HomeLock(LockFile.acquire(file, longest).orElseThrow(() -> alreadyHeld(file)));
  }

  /** Keeps other commands, which start Trainyard by themselves, waiting until it is closed. */
  public static HomeLock againstStarts(TrainyardHome home)
      throws IOException, InterruptedException {
    return acquire(home.launchLock(), Duration.ofMinutes(5));
  }

  private static LocalClusterException alreadyHeld(Path file) {
    return new LocalClusterException("A local cluster already runs in " + file.getParent() + ".");
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
