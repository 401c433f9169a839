package io.trainyard.localcluster.script;

import io.trainyard.localcluster.install.SystemRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/** Where the files of a run go on this computer. */
public final class SavedFiles {
  private static final Pattern WINDOWS_DEVICE =
      Pattern.compile("(?i)(^|/)(con|prn|aux|nul|com\\d|lpt\\d) *([./]|$)");

  private SavedFiles() {}

  /** Returns empty for a name that this system refuses, or takes for that of a saved file. */
  public static Optional<Path> target(Path folder, String name, Collection<Path> saved) {
    try {
      Path target = folder.resolve(name);
      for (Path other : saved) {
        if (Files.exists(target) && Files.isSameFile(target, other)) {
          return Optional.empty();
        }
      }
      boolean device = SystemRequirements.isWindows() && WINDOWS_DEVICE.matcher(name).find();
      return device ? Optional.empty() : Optional.of(target);
    } catch (InvalidPathException | IOException refused) {
      return Optional.empty();
    }
  }
}
