package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.table.predict.TableRows;
import io.trainyard.data.tags.TagSurvey;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A table beside files: its columns, and which of them names the files. Not thread-safe. */
final class FileListing {
  private final ArchivePath path;
  private final TableRows rows;
  private final FileKind kind;
  private final List<TagSurvey> columns;
  private final Map<Naming, Map<String, Integer>> found = new LinkedHashMap<>();
  private final @Nullable Naming naming;
  private final TableReach reach;
  private final BoxColumns boxes;
  private final boolean repeatsFiles;
  private long size;

  /** One way in which a column names files. With a file ending, a match is hardly chance. */
  private record Naming(int column, NameForm form, boolean withEnding) {}

  /** Reads the table once. */
  FileListing(
      ArchivePath path,
      TableRows rows,
      FileKind kind,
      FileNames files,
      @Nullable String tagSeparator)
      throws IOException {
    this.path = path;
    this.rows = rows;
    this.kind = kind;
    this.columns =
        rows.columns().stream()
            .map(name -> new TagSurvey(name, new LinkedHashSet<>(), tagSeparator))
            .toList();
    this.boxes = new BoxColumns(rows.columns());
    rows.forEach(row -> add(row, files));
    int most = found.values().stream().mapToInt(Map::size).max().orElse(0);
    this.naming =
        found.keySet().stream()
            .filter(naming -> Shares.isMost(matches(naming), most))
            .min(
                Comparator.comparing((Naming naming) -> !naming.withEnding())
                    .thenComparing(Naming::form)
                    .thenComparingInt(naming -> -matches(naming)))
            .orElse(null);
    Map<String, Integer> listed = found.getOrDefault(naming, Map.of());
    this.reach = new TableReach(path, listed.keySet(), files);
    this.repeatsFiles = listed.values().stream().anyMatch(count -> count > 1);
    found.clear();
  }

  private int matches(Naming one) {
    return found.getOrDefault(one, Map.of()).size();
  }

  private void add(List<String> row, FileNames files) {
    size++;
    boxes.add(row);
    for (int column = 0; column < row.size(); column++) {
      String cell = row.get(column).strip();
      if (columns.get(column).cells().size() <= ClassNumbering.MAX_CLASSES) {
        columns.get(column).cells().add(cell);
      }
      for (NameForm form :
          NameForm.mayHavePath(cell) ? List.of(NameForm.values()) : List.of(NameForm.AS_WRITTEN)) {
        String name = form.ofCell(cell, kind);
        if (files.find(name).isPresent()) {
          found
              .computeIfAbsent(
                  new Naming(column, form, !cell.endsWith(name)), naming -> new HashMap<>())
              .merge(name, 1, Integer::sum);
        }
      }
    }
  }

  boolean listsFiles() {
    return naming != null;
  }

  TableReach reach() {
    return reach;
  }

  NameForm form() {
    return Objects.requireNonNull(naming).form();
  }

  boolean hasBoxes() {
    return kind.mayHaveBoxes() && boxes.arePresent();
  }

  boolean hasRegions() {
    return hasBoxes() || columns.stream().anyMatch(BoxColumns::hasRegions);
  }

  /** Returns whether its rows are objects, of which a picture can show several. */
  boolean listsObjects() {
    return repeatsFiles && hasBoxes();
  }

  /** Roboflow's table has a column for each class, and no other. */
  boolean isOfRoboflow() {
    return path.file().equals("_classes.csv");
  }

  ArchivePath path() {
    return path;
  }

  TableRows rows() {
    return rows;
  }

  long size() {
    return size;
  }

  /** Returns the split of a table such as test.csv or test/labels.csv. */
  Optional<Split> split() {
    return splitOf(path);
  }

  static Optional<Split> splitOf(ArchivePath table) {
    List<String> folders = table.folders();
    // CIFAR-10 has trainLabels.csv.
    return SplitName.of(table.file().replaceAll("(?<=[a-z])(?=[A-Z])", "_"))
        .or(() -> folders.isEmpty() ? Optional.empty() : SplitName.of(folders.getLast()));
  }

  /** Returns all columns except the one with the file names. */
  List<TagSurvey> columns() {
    return columns.stream()
        .filter(column -> naming == null || !column.equals(columns.get(naming.column())))
        .toList();
  }

  /** Returns the position of the column, or -1 if the table lacks it. */
  int find(String column) {
    return IntStream.range(0, columns.size())
        .filter(at -> columns.get(at).column().equalsIgnoreCase(column.strip()))
        .findFirst()
        .orElse(-1);
  }

  /** The cell that names the file of a row. */
  String written(List<String> row) {
    return row.get(nameColumn());
  }

  /** Returns the name in a row, in the form that {@link #namesOf} gives for its file. */
  String nameIn(List<String> row) {
    return form().ofCell(written(row), kind);
  }

  int nameColumn() {
    return Objects.requireNonNull(naming).column();
  }

  /** Whether its names are as sure as those of another table, and no numbers that fit by chance. */
  boolean namesFilesLike(FileListing other) {
    return Objects.requireNonNull(naming).withEnding()
        || find(other.rows.columns().get(other.nameColumn())) == nameColumn();
  }

  List<String> namesOf(ArchivePath file) {
    return form().ofFile(file, kind);
  }

  /** If the table lists none of the files, returns a reason that quotes its likeliest file name. */
  Optional<CodedReason> mismatch(FileNames files, boolean wanted) {
    Comparator<TagSurvey> likely =
        Comparator.comparing((TagSurvey column) -> hasEnding(first(column)))
            .thenComparingInt(column -> column.cells().size());
    return columns.stream()
        .max(likely)
        .filter(column -> naming == null && (wanted || hasEnding(first(column))))
        .map(column ->
            CodedReason.of(
                ReasonCode.NAMES_UNMATCHED,
                path.toString(),
                Words.printable(column.column()),
                Words.printable(first(column)),
                files.example()));
  }

  private boolean hasEnding(String cell) {
    return !kind.stem(cell).equals(cell);
  }

  private static String first(TagSurvey column) {
    return column.cells().stream().findFirst().orElse("");
  }
}
