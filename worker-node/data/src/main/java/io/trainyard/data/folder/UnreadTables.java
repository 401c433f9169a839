package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.detection.Shares;
import io.trainyard.data.staging.DatasetErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The tables beside files that could not be read, and why the first could not. Not thread-safe. */
final class UnreadTables {
  private static final Pattern LIKE_LABELS = Pattern.compile("(?i)label|annotation|metadata|train");
  private static final Pattern SEPARATORS = Pattern.compile("[\\s,;\"]+");
  private static final int MAX_NAMED = 3;

  private final List<String> paths = new ArrayList<>();
  private String why = "";

  /** Other .txt files are, for example, licences. */
  static boolean isMeantAsTable(ArchivePath path, String start, FileKind kind) {
    long naming =
        start
            .lines()
            .filter(
                line ->
                    SEPARATORS.splitAsStream(line).anyMatch(word -> !kind.stem(word).equals(word)))
            .count();
    return !path.ending().equals("txt")
        || LIKE_LABELS.matcher(path.file()).find()
        || Shares.isMost(naming, start.lines().count());
  }

  void add(ArchivePath table, String sentence) {
    why = paths.isEmpty() ? sentence : why;
    paths.add(table.toString());
  }

  boolean isEmpty() {
    return paths.isEmpty();
  }

  Optional<String> note() {
    return isEmpty()
        ? Optional.empty()
        : Optional.of(ImportNote.TABLE_NOT_READ.sentence(Words.some(paths, MAX_NAMED), why));
  }

  /** For labels or groups that are missing. Throws INVALID_DATASET unless all tables were read. */
  void refuseAny() {
    if (!isEmpty()) {
      throw DatasetErrors.invalidFile(ReasonCode.LABELS_UNREADABLE, paths.get(0), why);
    }
  }
}
