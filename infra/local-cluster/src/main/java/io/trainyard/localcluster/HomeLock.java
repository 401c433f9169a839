package io.trainyard.localcluster;

import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.process.DaemonThreads;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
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
  private final FileChannel channel;

  private HomeLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Holds the lock until it is closed.
   *
   * @throws LocalClusterException if another process holds it
   */
  public static HomeLock acquire(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (tryLock(channel) == null) {
      channel.close();
      throw alreadyHeld(file);
    }
    return new HomeLock(channel);
  }

  /**
   * Like {@link #acquire(Path)}, but waits for a process that is about to exit.
   *
   * @throws LocalClusterException if another process holds the lock for longer
   */
  public static HomeLock acquire(Path file, Duration longest)
      throws IOException, InterruptedException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FutureTask<FileLock> locking = new FutureTask<>(channel::lock);
      DaemonThreads.start("home-lock", locking);
      locking.get(longest.toMillis(), TimeUnit.MILLISECONDS);
      return new HomeLock(channel);
    } catch (TimeoutException e) {
      channel.close(); // This also ends the thread.
      throw alreadyHeld(file);
    } catch (InterruptedException e) {
      channel.close();
      throw e;
    } catch (ExecutionException e) {
      channel.close();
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
      return null; // This process holds it.
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
