package io.trainyard.system.script;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * What a run has not delivered yet, in a locked folder: 7.batch, 8.file with the name and place of
 * a file, "labels" and "end". Each appears whole. Thread-safe.
 */
final class Spool implements BatchCutter.Output {
  private static final long REPORT_BYTES = 950_000;

  record KeptFile(long number, String name, String path) {}

  private final Path folder;
  private final FileChannel lock;
  private final NavigableSet<Long> batches = new ConcurrentSkipListSet<>();
  private final Deque<KeptFile> files = new ArrayDeque<>();
  private long lastFile;

  private Spool(Path folder, FileChannel lock) throws IOException {
    this.folder = folder;
    this.lock = lock;
    batches.addAll(numbers(".batch"));
    for (long number : numbers(".file")) {
      read(number + ".file", KeptFile.class).ifPresent(files::add);
      lastFile = number;
    }
  }

  /** Returns empty if another process uses the folder. */
  static Optional<Spool> lock(Path folder) throws IOException {
    FileChannel lock = FileChannel.open(folder.resolve("lock"), CREATE, WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      return Optional.empty();
    }
    return Optional.of(new Spool(folder.toAbsolutePath(), lock));
  }

  /** Where the {@link ScriptGuard} lists the processes of the script. */
  static Path processList(Path folder) {
    return folder.resolve("processes");
  }

  Path folder() {
    return folder;
  }

  static String failure(IOException cause) {
    String why = cause instanceof FileSystemException file ? file.getReason() : cause.getMessage();
    return "A part of the run is lost, because the disk has failed: "
        + Objects.requireNonNullElse(why, cause.getClass().getSimpleName());
  }

  @Override
  public void add(ScriptBatch batch) throws IOException {
    write(batch.sequence() + ".batch", batch);
    batches.add(batch.sequence());
  }

  /** Returns the oldest batches that fit into one report. */
  List<ScriptBatch> oldest() throws IOException {
    List<ScriptBatch> report = new ArrayList<>();
    long bytes = 0;
    for (long number : batches) {
      bytes += folder.resolve(number + ".batch").toFile().length() + 1;
      if (bytes > REPORT_BYTES && !report.isEmpty()) {
        break;
      }
      read(number + ".batch", ScriptBatch.class)
          .ifPresentOrElse(report::add, () -> batches.remove(number));
    }
    return report;
  }

  void removeUpTo(long sequence) throws IOException {
    for (long number : batches.headSet(sequence, true)) {
      batches.remove(number);
      remove(number + ".batch");
    }
  }

  /** Returns a file that is deleted after its delivery. */
  Path newFile() throws IOException {
    return Files.createTempFile(folder, "", ".content");
  }

  /** Replaces a waiting file of this name, so that checkpoints do not fill the disk. */
  synchronized void addFile(String name, Path content) throws IOException {
    KeptFile file = new KeptFile(++lastFile, name, content.toAbsolutePath().toString());
    write(file.number() + ".file", file);
    // The first may be on its way.
    for (KeptFile old : files.stream().skip(1).filter(it -> it.name().equals(name)).toList()) {
      remove(old);
    }
    files.add(file);
  }

  synchronized Optional<KeptFile> nextFile() {
    return Optional.ofNullable(files.peek());
  }

  synchronized void remove(KeptFile file) throws IOException {
    files.remove(file);
    remove(file.number() + ".file");
    if (Path.of(file.path()).startsWith(folder) && file.path().endsWith(".content")) {
      PatientFiles.delete(Path.of(file.path()));
    }
  }

  synchronized boolean isEmpty() {
    return batches.isEmpty() && files.isEmpty();
  }

  Optional<ScriptEnd> end() throws IOException {
    return read("end", ScriptEnd.class);
  }

  void write(String name, Object value) throws IOException {
    Path part = Files.write(folder.resolve(name + ".part"), Json.compact(value));
    PatientFiles.move(part, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Returns empty also for a file that a power cut has damaged, which must not block the others.
   */
  <T> Optional<T> read(String name, Class<T> type) throws IOException {
    try {
      return Optional.of(Json.read(Files.readAllBytes(folder.resolve(name)), type));
    } catch (NoSuchFileException | JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private void remove(String name) throws IOException {
    PatientFiles.delete(folder.resolve(name));
  }

  private List<Long> numbers(String ending) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.map(file -> file.toFile().getName())
          .filter(name -> name.matches("\\d{1,18}\\" + ending))
          .map(name -> Long.valueOf(name.replace(ending, "")))
          .sorted()
          .toList();
    }
  }

  void close(boolean delivered) throws IOException {
    lock.close();
    if (delivered) {
      PatientFiles.deleteTree(folder);
    }
  }
}
