package io.trainyard.node.worker.script;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.trainyard.contract.codec.Json;
import io.trainyard.system.file.Digests;
import io.trainyard.system.file.PatientFiles;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data, environments and downloads that the workers of a computer share. Each person has
 * entries of their own, because a script can change them. An entry is a folder, a file of locks,
 * and a file with its size that is written last. Beyond the limit, the entries go that were unused
 * for longest. For the thread of one script, which holds its entries until it closes.
 */
final class ScriptCache implements Closeable {
  static final long MAX_BYTES = 30_000_000_000L;

  private static final int IN_USE = 0;
  private static final int FILLING = 1;
  private static final String SIZE = ".size";
  private static final String LOCK = ".lock";

  private final Path root;
  private final long maxBytes;
  private final String person;
  private final Map<String, FileChannel> held = new HashMap<>();

  /** Fills the empty folder of an entry. */
  interface Filler {
    void fill(Path folder) throws IOException, InterruptedException;
  }

  /** Waits a moment for another worker, or throws to give up. */
  interface Pause {
    void pause() throws InterruptedException;
  }

  ScriptCache(Path root, long maxBytes, String person) {
    this.person = shortHash(person);
    this.root = root;
    this.maxBytes = maxBytes;
  }

  /** It is short, because Windows limits the length of paths. */
  static String shortHash(Object value) {
    return HexFormat.of().formatHex(Digests.sha256().digest(Json.bytes(value)), 0, 8);
  }

  /** The folder in which scripts keep what they download, such as pretrained models. */
  Path downloads(Pause waiting) throws IOException, InterruptedException {
    Path folder = get("downloads", empty -> {}, waiting);
    measure(folder);
    return folder;
  }

  Path get(String name, Filler filler, Pause waiting) throws IOException, InterruptedException {
    String key = name + "-" + person;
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
    measure(folder);
  }

  /** Another script of the person may be changing the folder. */
  private void measure(Path folder) throws IOException {
    Path size = Files.createTempFile(root, "size", ".part");
    Files.writeString(size, Long.toString(bytesOf(folder.toFile())));
    PatientFiles.move(size, root.resolve(folder.getFileName() + SIZE), ATOMIC_MOVE);
  }

  private static long bytesOf(File file) {
    if (Files.isSymbolicLink(file.toPath())) {
      return 0;
    }
    File[] content = file.listFiles();
    return content == null
        ? file.length()
        : Stream.of(content).mapToLong(ScriptCache::bytesOf).sum();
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
