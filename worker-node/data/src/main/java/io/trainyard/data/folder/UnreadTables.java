package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.DatasetErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables beside files that could not be read, and why the first could not. Not thread-safe. */
final class UnreadTables {
  private static final Pattern LIKE_LABELS = Pattern.compile("(?i)label|annotation|metadata|train");
  private static final Pattern SEPARATORS = Pattern.compile("[\\s,;\"]+");
  private static final int MAX_NAMED = 3;
  private static final Logger LOG = LoggerFactory.getLogger(UnreadTables.class);

  private final List<ArchivePath> paths = new ArrayList<>();
  private final FileKind kind;
  private final FileNames files;
  private String why = "";
  private boolean mayListFiles;

  UnreadTables(FileKind kind, FileNames files) {
    this.kind = kind;
    this.files = files;
  }

  /** Takes the start of the file. One that may list the files is named first. */
  void add(ArchivePath table, String start, String sentence) {
    // An archive with a README.txt may be sent for the texts within its table.
    boolean likely =
        (!kind.equals(FileKind.TEXTS) && LIKE_LABELS.matcher(table.file()).find())
            || Shares.isMost(start.lines().filter(this::namesFile).count(), start.lines().count());
    if (!likely && table.ending().equals("txt")) {
      LOG.debug("{} is no table, but for example a licence: {}", table, sentence);
      return;
    }
    boolean first = paths.isEmpty() || (likely && !mayListFiles);
    why = first ? sentence : why;
    paths.add(first ? 0 : paths.size(), table);
    mayListFiles |= likely;
  }

  private boolean namesFile(String line) {
    return SEPARATORS
        .splitAsStream(line)
        .anyMatch(word -> !kind.stem(word).equals(word) || files.find(word).isPresent());
  }

  /** Returns whether the name or the start of one suggests that it is about the files. */
  boolean mayListFiles() {
    return mayListFiles;
  }

  boolean areAllTxt() {
    return paths.stream().allMatch(path -> path.ending().equals("txt"));
  }

  Optional<String> note() {
    List<String> names = paths.stream().map(ArchivePath::toString).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(ImportNote.TABLE_NOT_READ.sentence(Words.some(names, MAX_NAMED), why));
  }

  /** Throws INVALID_DATASET if a table is unread. Call it when labels or groups are missing. */
  void refuseAny() {
    if (!paths.isEmpty()) {
      throw DatasetErrors.invalidFile(ReasonCode.LABELS_UNREADABLE, paths.get(0).toString(), why);
    }
  }
}
