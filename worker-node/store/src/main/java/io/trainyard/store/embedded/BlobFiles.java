package io.trainyard.store.embedded;

import io.trainyard.store.blob.BlobBytes;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.system.file.DiskSync;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bytes of each blob in a file, such as {@code 3f/3f2a…}. A file gets this name only when it is
 * whole and on the disk. Renaming and deleting hold the database's lock, so the garbage collection
 * of one process never deletes what another has just stored again.
 */
record BlobFiles(Path folder, Database database, Retry retry) implements BlobBytes {
  private static final Logger LOG = LoggerFactory.getLogger(BlobFiles.class);
  private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
  private static final String UNFINISHED = "unfinished";
  private static final Duration ABANDONED_AFTER = Duration.ofHours(1);
  private static final int BUFFER_BYTES = 1 << 16;

  /** Repeats a change while another program has its file open. */
  interface Retry {
    Path make(PatientFiles.Change<Path> change) throws IOException;
  }

  Path fileOf(String id) {
    if (!ID.matcher(id).matches()) {
      throw new IllegalArgumentException("not the id of a blob: " + id);
    }
    return folder.resolve(id.substring(0, 2)).resolve(id);
  }

  /** Throws an IOException only if the content does. */
  void write(String id, BlobContent content) throws IOException {
    Path unfinished = attempt(() -> Files.createTempFile(directory(UNFINISHED), id, ""));
    // A stream is used, because an interrupt would close a channel.
    FileOutputStream file = attempt(() -> new FileOutputStream(unfinished.toFile()));
    try (OutputStream out = new BufferedOutputStream(reportingFailures(file), BUFFER_BYTES)) {
      content.writeTo(out);
      out.flush();
      var _ = attempt(() -> publish(file, unfinished, id));
    } finally {
      delete(unfinished);
    }
  }

  /** Tells a failure of the disk from one of the content. */
  private OutputStream reportingFailures(OutputStream file) {
    return new FilterOutputStream(file) {
      @Override
      public void write(byte[] bytes, int offset, int length) {
        try {
          out.write(bytes, offset, length);
        } catch (IOException e) {
          throw database.failure(e);
        }
      }

      @Override
      public void close() {
        try {
          out.close();
        } catch (IOException e) {
          throw database.failure(e);
        }
      }
    };
  }

  private Path publish(FileOutputStream file, Path unfinished, String id) throws IOException {
    file.getFD().sync();
    // Windows renames no open file.
    file.close();
    Path directory = directory(id.substring(0, 2));
    Path published = retry.make(() -> rename(unfinished, fileOf(id)));
    DiskSync.folder(directory);
    return published;
  }

  /** Each attempt has its own transaction, because all retries outlast other writers' wait. */
  private Path rename(Path from, Path to) throws IOException {
    Optional<IOException> refusal =
        database.write(
            Durability.LATER,
            sql -> {
              try {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
                return Optional.empty();
              } catch (IOException e) {
                return Optional.of(e);
              }
            });
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    return to;
  }

  private Path directory(String name) throws IOException {
    Path directory = folder.resolve(name);
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      DiskSync.folder(folder);
      DiskSync.folder(Objects.requireNonNull(folder.getParent()));
    }
    return directory;
  }

  /** Also deletes what killed processes have left unfinished. */
  @Override
  public List<String> ids() {
    Instant abandoned = Instant.now().minus(ABANDONED_AFTER);
    filesIn(folder.resolve(UNFINISHED).toFile())
        .filter(file -> file.lastModified() < abandoned.toEpochMilli())
        .forEach(file -> delete(file.toPath()));
    return idsIn(folder);
  }

  static List<String> idsIn(Path folder) {
    return filesIn(folder.toFile())
        .flatMap(BlobFiles::filesIn)
        .map(File::getName)
        .filter(ID.asMatchPredicate())
        .toList();
  }

  private static Stream<File> filesIn(File directory) {
    return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of);
  }

  @Override
  public long newestWriteTime(String id) {
    return TimeUnit.MILLISECONDS.toMicros(fileOf(id).toFile().lastModified());
  }

  /** Keeps the file if its blob has a record again. */
  @Override
  public void deleteWrittenUntil(String id, long time) {
    database.change(
        Durability.LATER,
        sql -> {
          if (newestWriteTime(id) <= time
              && sql.number("SELECT count(*) FROM blobs WHERE id = ?", id) == 0) {
            delete(fileOf(id));
          }
        });
  }

  /** Windows keeps a file that is being read. It then counts as left over. */
  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.atInfo().addKeyValue("file", file).log("A file could not be deleted: {}", e.toString());
    }
  }

  private <T> T attempt(PatientFiles.Change<T> work) {
    try {
      return work.make();
    } catch (IOException e) {
      throw database.failure(e);
    }
  }
}
