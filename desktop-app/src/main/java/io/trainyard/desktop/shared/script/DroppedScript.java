package io.trainyard.desktop.shared.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises a script among dropped files. */
final class DroppedScript {
  private static final List<String> USUAL_NAMES = List.of("train.py", "main.py");
  private static final Pattern CATCH_ALL =
      Pattern.compile("(?i)desktop|downloads?|documents|schreibtisch|dokumente|te?mp|onedrive");
  private static final int MAX_CANDIDATES = 200;

  private DroppedScript() {}

  static boolean isPython(Path path) {
    return path.toString().endsWith(".py");
  }

  /** Blocks. Empty unless one of the paths is a Python file, or a single folder has one. */
  static Optional<ScriptDraft> among(List<Path> dropped) throws IOException {
    List<Path> files = dropped;
    if (dropped.size() == 1 && Files.isDirectory(dropped.getFirst())) {
      try (Stream<Path> content = Files.list(dropped.getFirst())) {
        files = content.filter(DroppedScript::isPython).sorted().limit(MAX_CANDIDATES).toList();
      }
    }
    Optional<Path> main =
        files.stream()
            .filter(file -> isPython(file) && Files.isRegularFile(file))
            .min(Comparator.comparingInt(DroppedScript::rank));
    return main.isEmpty() ? Optional.empty() : Optional.of(draft(main.get().toRealPath()));
  }

  private static int rank(Path file) {
    int usual = USUAL_NAMES.indexOf(file.toFile().getName());
    boolean runs = usual < 0 && ScriptArguments.read(file.toFile()).contains("__main__");
    return usual >= 0 ? usual : USUAL_NAMES.size() + (runs ? 0 : 1);
  }

  private static ScriptDraft draft(Path file) {
    Path folder = Objects.requireNonNull(file.getParent());
    String name = file.toFile().getName();
    return new ScriptDraft(
        folder, null, List.of("python", name), null, 0, isCatchAll(folder) ? name : null, null);
  }

  /** Whether a folder holds unrelated files, which must not go to other people's computers. */
  static boolean isCatchAll(Path folder) {
    return folder.getParent() == null
        || CATCH_ALL.matcher(folder.toFile().getName()).matches()
        || Stream.of("user.home", "java.io.tmpdir")
            .anyMatch(place -> real(Path.of(System.getProperty(place))).startsWith(folder));
  }

  /** A path that cannot be resolved fails later, with a better message. */
  static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path.toAbsolutePath();
    }
  }
}
