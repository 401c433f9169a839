package io.trainyard.node.worker.script;

import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.script.queue.FileList;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Brings the files and the data of a script into the folder in which it runs.
 *
 * @param work has the folder, and what the script need not see
 */
record ScriptFolder(Path work, ScriptJob job, ScriptResources.Archives archives, Steps steps) {
  private static final long MEGABYTE = 1_000_000;
  private static final long NOTICE_NANOS = Duration.ofSeconds(5).toNanos();

  Path folder() {
    return work.resolve("script");
  }

  Optional<Path> data() {
    return job.data() == null
        ? Optional.empty()
        : Optional.of(folder().resolve(Objects.requireNonNullElse(job.dataPath(), "data")));
  }

  void fill(ScriptCache cache) throws IOException, InterruptedException {
    unpack(
        "the folder",
        job.folder(),
        Files.createDirectories(folder()),
        ScriptLimits.MAX_FOLDER_BYTES);
    keepChanges();
    String id = job.data();
    if (id != null) {
      Path cached =
          cache.get(
              "data-" + id,
              entry -> unpack("the data", id, entry, ScriptLimits.MAX_DATA_BYTES),
              steps.waiting("Another worker of this computer is fetching the data."));
      link(cached, data().orElseThrow());
    }
  }

  private void keepChanges() throws IOException {
    Path changes = folder().resolve(ScriptJob.CHANGES_ENTRY);
    if (Files.isRegularFile(changes, LinkOption.NOFOLLOW_LINKS)) {
      try (InputStream diff = Files.newInputStream(changes)) {
        steps.host().keepChanges(diff);
      }
      PatientFiles.delete(changes);
    }
  }

  private void unpack(String what, String id, Path target, long maxBytes)
      throws IOException, InterruptedException {
    Path zip = work.resolve("archive.zip");
    steps.say("Fetching " + what + ".");
    fetch(
        what,
        id,
        zip,
        Objects.requireNonNullElse(job.bytes(), Map.<String, Long>of()).getOrDefault(id, 0L));
    ScriptZip.unpack(Files.newInputStream(zip), target, maxBytes, steps::checkStop);
    PatientFiles.delete(zip);
  }

  /**
   * Puts back the files of an earlier attempt, with their times, by which scripts choose their
   * checkpoint. No process of the script may run meanwhile.
   */
  void restore(List<ScriptFile> files) throws IOException, InterruptedException {
    if (!files.isEmpty()) {
      steps.say("Restoring " + FileList.of(files.stream().map(ScriptFile::name).toList()) + ".");
    }
    for (ScriptFile file : files) {
      Path target = folder().resolve(file.name());
      if (!makeFolders(target) || Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
        steps.say(file.name() + " is not restored, because something else is in its place.");
        continue;
      }
      // Writing to the target itself would change what a link or the cache of the data has.
      Path part = Files.createTempDirectory(work, "restored").resolve("file");
      fetch(file.name(), file.id(), part, file.bytes());
      if (file.modifiedAt() != null) {
        Files.setLastModifiedTime(part, FileTime.fromMillis(file.modifiedAt()));
      }
      PatientFiles.move(part, target, StandardCopyOption.REPLACE_EXISTING);
      PatientFiles.delete(Objects.requireNonNull(part.getParent()));
    }
  }

  /** Returns false if a file or a link is in the way. The script's packages may have made one. */
  private boolean makeFolders(Path file) throws IOException {
    Path parent = work;
    for (Path name : work.relativize(Objects.requireNonNull(file.getParent()))) {
      parent = parent.resolve(name);
      if (Files.notExists(parent, LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectory(parent);
      } else if (!Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS)) {
        return false;
      }
    }
    return true;
  }

  private void fetch(String what, String id, Path target, long total)
      throws IOException, InterruptedException {
    ScriptCache.Pause outage = steps.waiting("The cluster does not answer; trying again.");
    while (!tryFetch(what, id, target, total)) {
      outage.pause();
    }
  }

  /** Returns false if the store is away. */
  private boolean tryFetch(String what, String id, Path target, long total) throws IOException {
    try (OutputStream out = counted(Files.newOutputStream(target), total)) {
      if (!archives.copyTo(id, out)) {
        throw new IOException("The cluster no longer has " + what + "; queue the script again.");
      }
      return true;
    } catch (TrainyardException e) {
      if (e.code().type() != ErrorType.EXTERNAL) {
        throw e;
      }
      return false;
    }
  }

  private OutputStream counted(OutputStream file, long total) {
    return new FilterOutputStream(file) {
      private long done;
      private long saidAt = System.nanoTime();

      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        steps.checkStop();
        out.write(bytes, from, length);
        done += length;
        if (System.nanoTime() - saidAt > NOTICE_NANOS) {
          saidAt = System.nanoTime();
          steps.say(done / MEGABYTE + " of " + total / MEGABYTE + " MB");
        }
      }
    };
  }

  /**
   * Hard links need no room, and no privilege on Windows. A script can then add files without
   * changing the cache, whose own files are read-only.
   */
  private void link(Path cached, Path target) throws IOException {
    try (Stream<Path> all = Files.walk(cached)) {
      for (Iterator<Path> paths = all.iterator(); paths.hasNext(); ) {
        steps.checkStop();
        Path from = paths.next();
        Path to = target.resolve(cached.relativize(from));
        if (Files.isDirectory(from)) {
          Files.createDirectories(to);
        } else {
          from.toFile().setReadOnly();
          linkOrCopy(from, to);
        }
      }
    }
  }

  private static void linkOrCopy(Path from, Path to) throws IOException {
    try {
      Files.createLink(to, from);
    } catch (FileSystemException | UnsupportedOperationException withoutLinks) {
      Files.copy(from, to);
    }
  }
}
