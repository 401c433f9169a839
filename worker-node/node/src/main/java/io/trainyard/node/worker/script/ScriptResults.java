package io.trainyard.node.worker.script;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.queue.FileList;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Finds the files that a script has made or changed in its folder. It follows no link. */
final class ScriptResults {

  private final Path folder;
  private final Optional<Path> data;
  private final Map<Path, Version> before;

  /**
   * @param plain false for a link, and for what cannot be read
   */
  private record Version(boolean plain, long bytes, FileTime changed) {}

  /** Notes the files as they are before the script. */
  ScriptResults(Path folder, Optional<Path> data) throws IOException {
    this.folder = folder;
    this.data = data;
    this.before = list();
  }

  /** Keeps those nearest to the folder first, and says what is left out. */
  void collect(BiConsumer<String, Path> keep, Consumer<String> say) throws IOException {
    Map<String, List<String>> leftOut = new TreeMap<>();
    int kept = 0;
    for (Map.Entry<Path, Version> file : list().entrySet()) {
      if (!file.getValue().equals(before.get(file.getKey()))) {
        String name = folder.relativize(file.getKey()).toString().replace(File.separatorChar, '/');
        Optional<String> refusal = refusal(name, file.getValue(), kept);
        refusal.ifPresent(
            why -> leftOut.computeIfAbsent(why, first -> new ArrayList<>()).add(name));
        if (refusal.isEmpty()) {
          keep.accept(name, file.getKey());
          kept++;
        }
      }
    }
    leftOut.forEach(
        (why, names) -> say.accept("Not sent back, because " + why + ": " + FileList.of(names)));
  }

  private static Optional<String> refusal(String name, Version file, int kept) {
    if (!file.plain()) {
      return Optional.of("only plain, readable files are");
    } else if (file.bytes() > ScriptLimits.MAX_FILE_BYTES) {
      return Optional.of("a file can have at most 2 GB");
    } else if (kept >= ScriptLimits.MAX_FILES) {
      return Optional.of("a run keeps at most " + ScriptLimits.MAX_FILES + " files");
    }
    try {
      ScriptFile.checkName(name);
      return Optional.empty();
    } catch (TrainyardException e) {
      return Optional.of("a name needs up to 250 printable characters, without \\ and :");
    }
  }

  private Map<Path, Version> list() throws IOException {
    Map<Path, Version> found =
        new TreeMap<>(Comparator.comparingInt(Path::getNameCount).thenComparing(Path::toString));
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
            // A junction of Windows is "other".
            return attributes.isOther()
                    || path.endsWith("__pycache__")
                    || data.equals(Optional.of(path))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes file) {
            found.put(
                path, new Version(file.isRegularFile(), file.size(), file.lastModifiedTime()));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path path, IOException e) {
            found.put(path, new Version(false, 0, FileTime.fromMillis(0)));
            return FileVisitResult.CONTINUE;
          }
        });
    return found;
  }
}
