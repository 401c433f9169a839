package io.trainyard.data.archive;

import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises archives that hold no data themselves, whatever data is expected. */
public final class ArchiveContent {
  private static final Pattern ARCHIVE =
      Pattern.compile("\\.(zip|rar|7z|tar|tgz|gz|bz2|xz)$", Pattern.CASE_INSENSITIVE);

  private ArchiveContent() {}

  public static boolean isArchive(String file) {
    return ARCHIVE.matcher(file).find();
  }

  /**
   * Returns a sentence that says what is wrong and what to do; empty if there are files with data.
   *
   * @param name the archive
   * @param archives how many of them are archives
   * @param first one of these archives
   */
  public static Optional<String> fault(String name, long files, long archives, String first) {
    if (files == 0) {
      return Optional.of(
          name + " is an empty zip archive: pack your files again, and add the new archive.");
    }
    if (files > archives) {
      return Optional.empty();
    }
    return Optional.of(
        files == 1
            ? "%s contains only another archive, %s: unpack both, and add the folder or file that you get."
                .formatted(name, first)
            : "%s contains only archives, such as %s: unpack them, and add the folder or file that you need."
                .formatted(name, first));
  }
}
