package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.TableRows;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.tags.StagedTags;
import io.trainyard.data.tags.TagCells;
import io.trainyard.data.tags.TagSurvey;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Classes, numbers or tags that a table beside the files lists, with the name of a file in each
 * row.
 */
final class LabelTable implements ClassSource {
  private final Map<String, String> labels = new HashMap<>();
  private final FileKind kind;
  private final LabelChoice choice;
  private final TagSurvey column;
  private final Optional<CellParser> numbers;
  private final Optional<TagLabel> tags;
  private Optional<String> listedTwice = Optional.empty();

  private LabelTable(FileKind kind, LabelChoice choice, TagSurvey column, TableRows rows) {
    this.kind = kind;
    this.choice = choice;
    this.column = column;
    this.numbers = rows.numberLabel(column.column(), choice.kind());
    this.tags =
        Optional.of(column).filter(any -> choice.kind() == LabelKind.TAGS).map(TagSurvey::label);
  }

  /**
   * Reads a table.
   *
   * @param folder for files that are needed meanwhile
   * @param files the names of some files, without folders and endings
   * @param needed whether nothing else gives the files their labels
   * @return empty if it does not list files with their labels
   * @throws TrainyardException INVALID_DATASET if it lists the files, but the choice does not fit
   *     it
   */
  static Optional<LabelTable> read(
      DatasetFile table,
      Path folder,
      Set<String> files,
      FileKind kind,
      LabelChoice choice,
      boolean needed)
      throws IOException {
    LabelColumns columns;
    try {
      columns = columns(table, folder, files, kind, choice);
    } catch (TrainyardException e) {
      return Optional.empty(); // It is no table, but for example a licence.
    }
    Optional<String> label = columns.file().flatMap(listed -> columns.label(choice, needed));
    if (label.isEmpty()) {
      return Optional.empty();
    }
    try (TableRows rows = TableRows.openWith(table, folder, choice.column())) {
      LabelTable read = new LabelTable(kind, choice, columns.survey(label.get()), rows);
      read.addAll(rows, columns.file().orElseThrow());
      // A named column may have few enough classes among the files that are really there.
      boolean allCount = choice.column() == null || read.labels.size() <= files.size();
      if (allCount
          && read.mayHaveTags()
          && read.column.cells().size() > ClassNumbering.MAX_CLASSES) {
        throw read.column.refusal();
      }
      return Optional.of(read);
    }
  }

  private static LabelColumns columns(
      DatasetFile table, Path folder, Set<String> files, FileKind kind, LabelChoice choice)
      throws IOException {
    try (TableRows rows = TableRows.openWith(table, folder, choice.column())) {
      LabelColumns columns = new LabelColumns(rows.columns(), rows.numberColumns(), files, kind);
      for (var row = rows.next(); row.isPresent(); row = rows.next()) {
        columns.add(row.get());
      }
      return columns;
    }
  }

  private void addAll(TableRows rows, String fileColumn) throws IOException {
    // One string for each class, not for each row.
    Map<String, String> names = new HashMap<>();
    for (var row = rows.next(); row.isPresent(); row = rows.next()) {
      String file = path(row.get().getOrDefault(fileColumn, ""), kind);
      String cell = row.get().getOrDefault(column.column(), "").strip();
      String earlier = labels.getOrDefault(file, "");
      String name =
          tags.map(label -> withTags(earlier, TagCells.parse(cell, label.separator())))
              .or(() -> numbers.map(parser -> plain(parser.parse(cell))))
              .orElse(cell);
      if (tags.isPresent() ? StagedTags.areValid(name) : !name.isEmpty()) {
        labels.put(file, names.computeIfAbsent(name, same -> same));
        if (listedTwice.isEmpty() && !earlier.isEmpty() && !earlier.equals(name)) {
          listedTwice = Optional.of(Words.printable(row.get().getOrDefault(fileColumn, "")));
        }
      }
    }
  }

  /** A file may have a row for each of its tags. */
  private static String withTags(String earlier, List<String> more) {
    return Stream.concat(TagCells.split(earlier).stream(), more.stream())
        .distinct()
        .collect(Collectors.joining(TagLabel.JOINER));
  }

  private boolean mayHaveTags() {
    return choice.kind() == null && numbers.isEmpty() && column.looksLikeTags();
  }

  /** Says what the table gives, and offers tags where it seems to have them. */
  List<String> notes(ArchivePath table) {
    String name = Words.printable(column.column());
    if (tags.isPresent() || numbers.isPresent()) {
      return List.of(
          (tags.isPresent() ? ImportNote.TAGS_FROM_TABLE : ImportNote.NUMBERS_FROM_TABLE)
              .sentence(name, table));
    }
    Optional<String> offer =
        mayHaveTags()
            ? Optional.of(column.offer())
            : listedTwice
                .filter(file -> choice.kind() == null)
                .map(ImportNote.FILES_LISTED_TWICE::sentence);
    return Stream.concat(Stream.of(ImportNote.CLASSES_FROM_TABLE.sentence(table)), offer.stream())
        .toList();
  }

  Optional<TagLabel> tagLabel() {
    return tags;
  }

  /** Empty for a gap. */
  private static String plain(double number) {
    return Math.abs(number) <= NumberLabel.MAX_VALUE ? Double.toString(number) : "";
  }

  /** The column, if the labels are numbers. */
  Optional<String> numberName() {
    return numbers.map(parser -> Words.printable(column.column()));
  }

  /** Whether it also labels files whose folders would be their classes. */
  boolean isAboveFolders() {
    return choice.asksForTable() || numbers.isPresent();
  }

  /** The table may name a file with some of its folders, or without any. */
  @Override
  public Optional<String> classOf(ArchivePath file) {
    String stem = kind.stem(file.file());
    List<String> folders = file.folders();
    for (int from = 0; from < folders.size(); from++) {
      String path = String.join("/", folders.subList(from, folders.size())) + "/" + stem;
      if (labels.containsKey(path)) {
        return Optional.of(labels.get(path));
      }
    }
    return Optional.ofNullable(labels.get(stem));
  }

  /** The path of a file as a table names it, without the ending. */
  static String path(String cell, FileKind kind) {
    String path = Normalizer.normalize(cell.strip().replace('\\', '/'), Normalizer.Form.NFC);
    return kind.stem(path.startsWith("./") ? path.substring(2) : path);
  }
}
