package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.staging.ClassNumbering;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Classes that stand in the names of files. Not thread-safe. */
final class FileNameClasses {
  /** Before a number, as in cat.1.jpg, cat_001.png, "cat (1).jpg" and 7_12.png. */
  static final Pattern NUMBERED =
      Pattern.compile("(.*[^\\d\\s._()-])[\\s._(-]*\\d+\\)?|(\\d{1,2})[\\s._-]+\\d+");

  /**
   * Before the first period, as Edge Impulse names its samples: yes.3f2a9c01.s1.wav. A name that is
   * surely its own can have any class, such as _noise or 50 cent.
   */
  static final Pattern DOTTED =
      Pattern.compile(
          "(\\p{L}[\\p{L} _-]*\\d?)\\..+|([^.]+)\\.(?!(?i:png|jpe?g)\\.).+\\.ingestion-.+");

  /** The words before a time or a code, as recorders write them: dog_2026-03-01_12-00-00.wav. */
  static final Pattern LEADING =
      Pattern.compile("(\\p{L}{2}[\\p{L} _-]*?)[\\s._-]+\\p{Alnum}*\\d.*");

  private static final Pattern SPOKEN = Pattern.compile("(\\d{1,2})_[\\p{L}\\d]+_\\d+");

  /** What cameras and programs put before a number, and parts of one sample. */
  private static final Pattern NO_CLASS =
      Pattern.compile(
          "(?i)img|image|dsc[nf]?|pxl|mvimg|photo|foto|pic|picture|bild|screenshot|scan|frame|page|untitled|file|.*\\..*\\.s");

  private static final double MIN_SHARE = 0.9;
  private static final int MIN_FILES_PER_CLASS = 3;

  private final Map<String, Integer> counts = new HashMap<>();
  private final FileKind kind;
  private final Pattern form;
  private int files;

  FileNameClasses(FileKind kind, Pattern form) {
    this.kind = kind;
    this.form = form;
  }

  void add(ArchivePath file) {
    files++;
    if (counts.size() <= ClassNumbering.MAX_CLASSES) {
      classOf(file).ifPresent(name -> counts.merge(name, 1, Integer::sum));
    }
  }

  /** Returns whether the names of nearly all files form a few groups. */
  boolean areClasses() {
    long named = counts.values().stream().mapToInt(Integer::intValue).sum();
    return counts.size() > 1
        && counts.size() <= ClassNumbering.MAX_CLASSES
        && named >= MIN_SHARE * files
        && named >= (long) MIN_FILES_PER_CLASS * counts.size()
        && counts.keySet().stream().noneMatch(NO_CLASS.asMatchPredicate())
        // A train can be one of several vehicles.
        && !counts.keySet().stream().allMatch(name -> SplitName.of(name).isPresent());
  }

  Optional<String> classOf(ArchivePath file) {
    Matcher spoken = SPOKEN.matcher(kind.stem(file.file()));
    if (kind.speakerInNames() && spoken.matches()) {
      return Optional.of(spoken.group(1));
    }
    Matcher name = form.matcher(kind.stem(file.file()));
    return name.matches()
        ? Optional.of(name.group(1) == null ? name.group(2) : name.group(1))
        : Optional.empty();
  }
}
