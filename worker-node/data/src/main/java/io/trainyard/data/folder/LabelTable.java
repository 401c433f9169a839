package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.TableRows;
import io.trainyard.data.table.cell.CellParser;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Classes or numbers that a table beside the files lists, with the name of a file in each row. */
final class LabelTable implements ClassSource {
  private final Map<String, String> classes;
  private final Optional<String> numberName;
  private final boolean aboveFolders;

  private final FileKind kind;

  private LabelTable(
      FileKind kind,
      Map<String, String> classes,
      Optional<String> numberName,
      boolean aboveFolders) {
    this.kind = kind;
    this.classes = classes;
    this.numberName = numberName;
    this.aboveFolders = aboveFolders;
  }

  /**
   * Reads a table.
   *
   * @param folder for files that are needed meanwhile
   * @param files the names of some files, without folders and endings
   * @return empty if it does not list files with their labels
   * @throws TrainyardException INVALID_DATASET if it lists the files, but the choice does not fit
   *     it
   */
  static Optional<LabelTable> read(
      DatasetFile table, Path folder, Set<String> files, FileKind kind, LabelChoice choice)
      throws IOException {
    LabelColumns columns;
    try {
      columns = columns(table, folder, files, kind);
    } catch (TrainyardException e) {
      return Optional.empty(); // It is no table, but for example a licence.
    }
    Optional<String> label = columns.file().flatMap(listed -> columns.label(choice));
    if (label.isEmpty()) {
      return Optional.empty();
    }
    try (TableRows rows = TableRows.open(table, folder)) {
      Optional<CellParser> numbers = rows.numberLabel(label.get(), choice.kind());
      return Optional.of(
          new LabelTable(
              kind,
              labels(rows, kind, columns.file().orElseThrow(), label.get(), numbers),
              numbers.map(parser -> Words.printable(label.get())),
              choice.column() != null));
    }
  }

  private static LabelColumns columns(
      DatasetFile table, Path folder, Set<String> files, FileKind kind) throws IOException {
    try (TableRows rows = TableRows.open(table, folder)) {
      LabelColumns columns = new LabelColumns(rows.columns(), rows.numberColumns(), files, kind);
      for (var row = rows.next(); row.isPresent(); row = rows.next()) {
        columns.add(row.get());
      }
      return columns;
    }
  }

  private static Map<String, String> labels(
      TableRows rows, FileKind kind, String file, String label, Optional<CellParser> numbers)
      throws IOException {
    Map<String, String> classes = new HashMap<>();
    Map<String, String> names = new HashMap<>();
    for (var row = rows.next(); row.isPresent(); row = rows.next()) {
      String cell = row.get().getOrDefault(label, "").strip();
      String name = numbers.map(parser -> plain(parser.parse(cell))).orElse(cell);
      if (!name.isEmpty()) {
        // One string for each class, not for each row.
        classes.put(
            path(row.get().getOrDefault(file, ""), kind),
            names.computeIfAbsent(name, same -> same));
      }
    }
    return classes;
  }

  /** Empty for a gap. */
  private static String plain(double number) {
    return Math.abs(number) <= NumberLabel.MAX_VALUE ? Double.toString(number) : "";
  }

  /** The column, if the labels are numbers. */
  Optional<String> numberName() {
    return numberName;
  }

  /** Whether it also labels files whose folders would be their classes. */
  boolean isAboveFolders() {
    return aboveFolders || numberName.isPresent();
  }

  /** The table may name a file with some of its folders, or without any. */
  @Override
  public Optional<String> classOf(ArchivePath file) {
    String stem = kind.stem(file.file());
    List<String> folders = file.folders();
    for (int from = 0; from < folders.size(); from++) {
      String path = String.join("/", folders.subList(from, folders.size())) + "/" + stem;
      if (classes.containsKey(path)) {
        return Optional.of(classes.get(path));
      }
    }
    return Optional.ofNullable(classes.get(stem));
  }

  /** The path of a file as a table names it, without the ending. */
  static String path(String cell, FileKind kind) {
    String path = Normalizer.normalize(cell.strip().replace('\\', '/'), Normalizer.Form.NFC);
    return kind.stem(path.startsWith("./") ? path.substring(2) : path);
  }
}
