package io.trainyard.node.worker.script;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.trainyard.contract.internal.file.PatientFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data and the environments that the workers of a computer share. An entry is a folder, a file
 * of locks, and a file with its size that is written last. Beyond the limit, the entries go that
 * were unused for longest. For the thread of one script, which holds its entries until it closes.
 */
final class ScriptCache implements Closeable {
  static final long MAX_BYTES = 30_000_000_000L;

  private static final int IN_USE = 0;
  private static final int FILLING = 1;
  private static final String SIZE = ".size";
  private static final String LOCK = ".lock";

  private final Path root;
  private final long maxBytes;
  private final Map<String, FileChannel> held = new HashMap<>();

  /** Fills the empty folder of an entry. */
  interface Filler {
    void fill(Path folder) throws IOException, InterruptedException;
  }

  /** Waits a moment for another worker, or throws to give up. */
  interface Pause {
    void pause() throws InterruptedException;
  }

  ScriptCache(Path root, long maxBytes) {
    this.root = root;
    this.maxBytes = maxBytes;
  }

  Path get(String key, Filler filler, Pause waiting) throws IOException, InterruptedException {
    FileChannel locks = openLocks(root.resolve(key + LOCK));
    held.put(key, locks);
    lock(locks, IN_USE, waiting);
    FileLock filling = lock(locks, FILLING, waiting);
    try (filling) {
      if (!Files.exists(root.resolve(key + SIZE)) || !Files.exists(root.resolve(key))) {
        fill(key, filler);
      }
      Files.setLastModifiedTime(root.resolve(key + SIZE), FileTime.from(Instant.now()));
    }
    evict();
    return root.resolve(key);
  }

  private static FileLock lock(FileChannel locks, int position, Pause waiting)
      throws IOException, InterruptedException {
    while (true) {
      FileLock lock = tryLock(locks, position, position == IN_USE);
      if (lock != null) {
        return lock;
      }
      waiting.pause();
    }
  }

  /** An environment cannot be moved, so it is made in its place. */
  private void fill(String key, Filler filler) throws IOException, InterruptedException {
    delete(key);
    Path folder = Files.createDirectories(root.resolve(key));
    filler.fill(folder);
    try (Stream<Path> files = Files.walk(folder)) {
      long bytes =
          files
              .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
              .mapToLong(file -> file.toFile().length())
              .sum();
      Files.writeString(root.resolve(key + SIZE), Long.toString(bytes));
    }
  }

  /** Also deletes what a failure has left unfinished. */
  private void evict() throws IOException {
    long bytes = 0;
    for (String key : newestFirst()) {
      long size = sizeOf(key);
      bytes += Math.max(0, size);
      // Closing a second channel would end the locks of this process.
      if ((size < 0 || bytes > maxBytes) && !held.containsKey(key)) {
        try (FileChannel locks = openLocks(root.resolve(key + LOCK))) {
          if (tryLock(locks, IN_USE, false) != null) {
            delete(key);
            bytes -= Math.max(0, size);
          }
        }
      }
    }
  }

  private List<String> newestFirst() throws IOException {
    Map<String, Long> used = new HashMap<>();
    try (Stream<Path> all = Files.list(root)) {
      all.filter(Files::isDirectory)
          .map(folder -> folder.getFileName().toString())
          .forEach(key -> used.put(key, root.resolve(key + SIZE).toFile().lastModified()));
    }
    return used.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns -1 for an unfinished entry. */
  private long sizeOf(String key) throws IOException {
    try {
      return Long.parseLong(Files.readString(root.resolve(key + SIZE)));
    } catch (NoSuchFileException | NumberFormatException unfinished) {
      return -1;
    }
  }

  private void delete(String key) throws IOException {
    PatientFiles.delete(root.resolve(key + SIZE));
    PatientFiles.deleteTree(root.resolve(key));
  }

  @Override
  public void close() throws IOException {
    for (FileChannel locks : held.values()) {
      locks.close();
    }
  }

  static FileChannel openLocks(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return FileChannel.open(file, CREATE, READ, WRITE);
  }

  /** Locks one byte. Returns null if another holds it. */
  static @Nullable FileLock tryLock(FileChannel file, int position, boolean shared)
      throws IOException {
    try {
      return file.tryLock(position, 1, shared);
    } catch (OverlappingFileLockException inThisProcess) {
      return null;
    }
  }
}
