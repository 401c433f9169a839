package io.trainyard.localcluster.process;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A lock file that lets only one process at a time run a local cluster in a home folder. The
 * operating system releases it when that process dies.
 */
public final class HomeLock implements AutoCloseable {
  /** POSIX releases the lock of a process as soon as it closes any other channel to that file. */
  private static final Map<Path, FileChannel> OPEN = new HashMap<>();

  private final Path file;
  private final FileChannel channel;

  private HomeLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /** Opens the file unlocked. Returns empty if this process holds or awaits the lock. */
  private static synchronized Optional<HomeLock> open(Path file) throws IOException {
    if (OPEN.containsKey(file)) {
      return Optional.empty();
    }
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    OPEN.put(file, channel);
    return Optional.of(new HomeLock(file, channel));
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
    Optional<HomeLock> lock = open(file);
    boolean locked = false;
    try {
      locked = lock.isPresent() && tryLock(lock.get().channel) != null;
      return locked ? lock : Optional.empty();
    } finally {
      if (lock.isPresent() && !locked) {
        lock.get().close();
      }
    }
  }

  /**
   * Like {@link #acquire(Path)}, but waits for a process that is about to exit.
   *
   * @throws LocalClusterException if another process holds the lock for longer
   */
  public static HomeLock acquire(Path file, Duration longest)
      throws IOException, InterruptedException {
    HomeLock lock = open(file).orElseThrow(() -> alreadyHeld(file));
    try {
      FutureTask<FileLock> locking = new FutureTask<>(lock.channel::lock);
      DaemonThreads.start("home-lock", locking);
      locking.get(longest.toMillis(), TimeUnit.MILLISECONDS);
      return lock;
    } catch (TimeoutException e) {
      lock.close(); // This also ends the thread.
      throw alreadyHeld(file);
    } catch (InterruptedException e) {
      lock.close();
      throw e;
    } catch (ExecutionException e) {
      lock.close();
      throw new IOException(file + " cannot be locked", e.getCause());
    }
  }

  /** Keeps other commands, which start Trainyard by themselves, waiting until it is closed. */
  public static HomeLock againstStarts(TrainyardHome home)
      throws IOException, InterruptedException {
    return acquire(home.launchLock(), Duration.ofMinutes(5));
  }

  private static LocalClusterException alreadyHeld(Path file) {
    return new LocalClusterException("A local cluster already runs in " + file.getParent() + ".");
  }

  private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null; // This process holds it under another name.
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (HomeLock.class) {
      OPEN.remove(file, channel);
      channel.close();
    }
  }
}
