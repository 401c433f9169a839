package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.staging.ClassNumbering;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Classes that stand in the names of files before a number, such as cat.1.jpg, cat_001.png and "cat
 * (1).jpg". Not thread-safe.
 */
final class FileNameClasses implements ClassSource {
  /** A name of words before a number, or a number of one or two digits before another one. */
  private static final Pattern NAME =
      Pattern.compile("(.*[^\\d\\s._()-])[\\s._(-]*\\d+\\)?|(\\d{1,2})[\\s._-]+\\d+");

  private static final Pattern SPOKEN = Pattern.compile("(\\d{1,2})_[\\p{L}\\d]+_\\d+");

  /** Words that cameras and programs put before a number. */
  private static final Set<String> NOT_CLASSES =
      Set.of(
          "img",
          "image",
          "dsc",
          "dscn",
          "dscf",
          "pxl",
          "mvimg",
          "photo",
          "foto",
          "pic",
          "picture",
          "bild",
          "screenshot",
          "scan",
          "frame",
          "page",
          "untitled",
          "file");

  private static final double MIN_SHARE = 0.9;
  private static final int MIN_FILES_PER_CLASS = 3;

  private final Map<String, Integer> counts = new HashMap<>();
  private final FileKind kind;
  private int files;

  FileNameClasses(FileKind kind) {
    this.kind = kind;
  }

  /** Adds the name of a training file. */
  void add(ArchivePath file) {
    files++;
    if (counts.size() <= ClassNumbering.MAX_CLASSES) {
      classOf(file).ifPresent(name -> counts.merge(name, 1, Integer::sum));
    }
  }

  /** Whether the names of nearly all files form a few groups. */
  boolean areClasses() {
    long named = counts.values().stream().mapToInt(Integer::intValue).sum();
    return counts.size() > 1
        && counts.size() <= ClassNumbering.MAX_CLASSES
        && named >= MIN_SHARE * files
        && named >= (long) MIN_FILES_PER_CLASS * counts.size()
        && counts.keySet().stream()
            .noneMatch(name -> NOT_CLASSES.contains(name.toLowerCase(Locale.ROOT)));
  }

  @Override
  public Optional<String> classOf(ArchivePath file) {
    Matcher spoken = SPOKEN.matcher(kind.stem(file.file()));
    if (kind.speakerInNames() && spoken.matches()) {
      return Optional.of(spoken.group(1));
    }
    Matcher name = NAME.matcher(kind.stem(file.file()));
    return name.matches()
        ? Optional.of(name.group(1) == null ? name.group(2) : name.group(1))
        : Optional.empty();
  }
}
