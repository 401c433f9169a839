package io.trainyard.contract.dataset;

import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

/** Recognises the files and folders that systems and network drives add to those of people. */
public final class SystemFiles {
  private static final Set<String> NAMES =
      Set.of(
          "__macosx",
          "@eadir",
          "#recycle",
          "@recycle",
          "$recycle.bin",
          "system volume information",
          "lost+found",
          "thumbs.db",
          "ehthumbs.db",
          "desktop.ini",
          "icon\r");

  private SystemFiles() {}

  /**
   * Returns whether a file or folder was added by a system, or is hidden.
   *
   * @param name without its folder
   */
  public static boolean isSystemFile(String name) {
    return name.startsWith(".") || NAMES.contains(name.toLowerCase(Locale.ROOT));
  }

  /** Returns whether a system added a file of an archive, or a folder in which it lies. */
  public static boolean isSystemPath(String path) {
    return Arrays.stream(path.split("/", -1)).anyMatch(SystemFiles::isSystemFile);
  }
}
