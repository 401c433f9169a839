package io.trainyard.system.file;

import io.trainyard.system.thread.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.NoSuchFileException;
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

/** A lock between processes, which the operating system releases when its holder dies. */
public final class LockFile implements Closeable {
  /** POSIX releases the lock of a process as soon as it closes any other channel to that file. */
  private static final Map<Path, FileChannel> OPEN = new HashMap<>();

  private final Path file;
  private final FileChannel channel;

  private LockFile(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /** Opens the file unlocked. Returns empty if this process holds or awaits the lock. */
  private static synchronized Optional<LockFile> open(Path file, boolean shared)
      throws IOException {
    if (OPEN.containsKey(file)) {
      return Optional.empty();
    }
    FileChannel channel =
        shared
            ? FileChannel.open(file)
            : FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    OPEN.put(file, channel);
    return Optional.of(new LockFile(file, channel));
  }

  /** Returns empty if the lock is held. */
  public static Optional<LockFile> tryAcquire(Path file) throws IOException {
    Optional<LockFile> lock = open(file, false);
    boolean locked = false;
    try {
      locked = lock.isPresent() && tryLock(lock.get().channel, false);
      return locked ? lock : Optional.empty();
    } finally {
      if (lock.isPresent() && !locked) {
        lock.get().close();
      }
    }
  }

  /** Returns empty if this process holds the lock, or another one holds it for longer. */
  public static Optional<LockFile> acquire(Path file, Duration longest)
      throws IOException, InterruptedException {
    return await(file, longest, false);
  }

  private static Optional<LockFile> await(Path file, Duration longest, boolean shared)
      throws IOException, InterruptedException {
    Optional<LockFile> lock = open(file, shared);
    if (lock.isEmpty()) {
      return lock;
    }
    try {
      FutureTask<FileLock> locking =
          new FutureTask<>(() -> lock.get().channel.lock(0, Long.MAX_VALUE, shared));
      DaemonThreads.start("lock-file", locking);
      locking.get(longest.toMillis(), TimeUnit.MILLISECONDS);
      return lock;
    } catch (TimeoutException e) {
      lock.get().close(); // This also ends the thread.
      return Optional.empty();
    } catch (InterruptedException e) {
      lock.get().close();
      throw e;
    } catch (ExecutionException e) {
      lock.get().close();
      throw new IOException(file + " cannot be locked", e.getCause());
    }
  }

  /** Asks with a shared lock, so that two who ask do not take each other for the holder. */
  public static synchronized boolean isHeld(Path file) throws IOException {
    if (OPEN.containsKey(file)) {
      return true;
    }
    try (FileChannel channel = FileChannel.open(file)) {
      return !tryLock(channel, true);
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** Returns false if the lock is still held after this time. */
  public static boolean awaitRelease(Path file, Duration longest)
      throws IOException, InterruptedException {
    try {
      Optional<LockFile> lock = await(file, longest, true);
      if (lock.isPresent()) {
        lock.get().close();
      }
      return lock.isPresent();
    } catch (NoSuchFileException e) {
      return true;
    }
  }

  private static boolean tryLock(FileChannel channel, boolean shared) throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, shared) != null;
    } catch (OverlappingFileLockException e) {
      return false; // This process holds it under another name.
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (LockFile.class) {
      OPEN.remove(file, channel);
      channel.close();
    }
  }
}
