package io.trainyard.node.worker.script;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.trainyard.contract.codec.Json;
import io.trainyard.system.script.queue.ScriptWorkspace;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Finds what a script has made or changed in its workspace. It follows no link. */
record WrittenFiles(ScriptWorkspace workspace) {
  /** What Python and its libraries write for themselves, and make again when it is missing. */
  private static final Pattern CACHES =
      Pattern.compile(
          ".*/__pycache__/[^/]+\\.pyc|home/\\.(nv|triton|matplotlib|config/matplotlib)/.*"
              + "|tmp/(torchinductor_|torchelastic_|pymp-|pip-).*");

  /**
   * A file as it was listed.
   *
   * @param path from the workspace, with slashes
   * @param plain false for a link, and for what cannot be listed
   */
  record Entry(String path, boolean plain, long bytes, long changedNanos) {}

  private record Originals(Set<Entry> files) {}

  /** Notes the files as they are before the script. A power cut must not lose this list. */
  void noteOriginals() throws IOException {
    Files.write(
        originalsFile(),
        Json.bytes(new Originals(Set.copyOf(list().values()))),
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE,
        StandardOpenOption.SYNC);
  }

  /** Returns what the script has written so far. */
  Map<Path, Entry> written() throws IOException {
    Set<Entry> originals = originals().orElseThrow();
    Map<Path, Entry> files = new TreeMap<>(list());
    files.values().removeIf(file -> !isResult(file, originals));
    return files;
  }

  private static boolean isResult(Entry file, Set<Entry> originals) {
    return !originals.contains(file) && !CACHES.matcher(file.path()).matches();
  }

  /**
   * Deletes all that the script has not written, and returns the rest. Its processes must have
   * ended.
   */
  Map<Path, Entry> sweep() throws IOException {
    Map<Path, Entry> files = list();
    Set<Entry> originals = originals().orElseGet(() -> Set.copyOf(files.values()));
    Map<Path, Entry> written = new TreeMap<>();
    files.forEach((path, file) -> {
      if (!isResult(file, originals)) {
        // What a read-only folder keeps is no loss.
        var _ = path.toFile().delete();
      } else {
        written.put(path, file);
      }
    });
    return written;
  }

  /** Returns empty if the script has never started. */
  private Optional<Set<Entry>> originals() throws IOException {
    try {
      return Optional.of(Json.read(Files.readAllBytes(originalsFile()), Originals.class).files());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (JsonProcessingException damaged) {
      return Optional.of(Set.of());
    }
  }

  private Path originalsFile() {
    return workspace.state().resolve("originals.json");
  }

  private Map<Path, Entry> list() throws IOException {
    Map<Path, Entry> found = new HashMap<>();
    Files.walkFileTree(
        workspace.path(),
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
            // A junction of Windows is "other".
            return attributes.isOther() || path.equals(workspace.state())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes file) {
            // Sockets and pipes hold no data.
            if (!file.isOther()) {
              long changed = file.lastModifiedTime().to(TimeUnit.NANOSECONDS);
              found.put(path, new Entry(nameOf(path), file.isRegularFile(), file.size(), changed));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path path, IOException e) {
            found.put(path, new Entry(nameOf(path), false, 0, 0));
            return FileVisitResult.CONTINUE;
          }
        });
    return found;
  }

  private String nameOf(Path path) {
    return workspace.path().relativize(path).toString().replace(File.separatorChar, '/');
  }
}
