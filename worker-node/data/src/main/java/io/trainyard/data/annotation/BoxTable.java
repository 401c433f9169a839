package io.trainyard.data.annotation;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.predict.TableRows;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a CSV table with a row for each box, or one of Label Studio with a row for each picture. A
 * row without a box is a picture without objects.
 */
final class BoxTable {

  private static final List<String> RETINANET =
      List.of("file", "xmin", "ymin", "xmax", "ymax", "class");
  private static final int MAX_TABLES = 1000;
  private static final String BOX_CELL = "bbox|boundingbox";

  /** The 64 of {@code np.float64(12.0)} is part of a word. */
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])-?[\\d.]+([eE][-+]?\\d+)?");

  private final Annotations all;
  private final ArchivePath file;
  private final List<String> columns;
  private final int name;
  private final int label;
  private final int width;
  private final int height;
  private @Nullable String written;
  private Optional<Annotation> picture = Optional.empty();

  private BoxTable(Annotations all, ArchivePath file, List<String> header) {
    this.all = all;
    this.file = file;
    this.columns =
        header.equals(BoxForm.UNNAMED) ? RETINANET : header.stream().map(BoxForm::plain).toList();
    this.name =
        Math.max(
            0,
            find(
                "(image|img)?(file(name|path)?|path)",
                "(image|img|picture|photo|frame)(name|url)?",
                "(image|img|file)id"));
    this.label =
        findExcept(
            name,
            "(class|label|category)name",
            "class|label|category",
            "(class|label|category).*",
            ".*(class|label|type)|species|object|name");
    // Beside a single corner, width and height are those of the box.
    boolean ofPicture =
        find(BOX_CELL) >= 0 || BoxForm.CORNERS.columns().anyMatch(columns::containsAll);
    this.width = find("(image|img)w", ofPicture ? "w" : "imagew");
    this.height = find("(image|img)h", ofPicture ? "h" : "imageh");
  }

  static Annotations readAll(AnnotationFiles files) throws IOException {
    Annotations all = new Annotations("CSV", files);
    all.read(
        files.named(".*\\.[ct]sv").stream().limit(MAX_TABLES).toList(), file -> read(file, all));
    return all;
  }

  private static void read(ArchivePath file, Annotations all) throws IOException {
    Path copy = Files.createTempFile(all.files.folder, "boxes-", ".staged");
    try (InputStream in = all.files.open(file)) {
      Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
      try (TableRows rows = open(new DatasetFile(copy, file.file()), all.files.folder)) {
        new BoxTable(all, file, rows.columns()).read(rows);
      }
    } finally {
      PatientFiles.delete(copy);
    }
  }

  private static TableRows open(DatasetFile table, Path folder) throws IOException {
    try {
      return TableRows.openWith(table, folder, null);
    } catch (TrainyardException e) {
      if (e.problem().code() != ErrorCode.INVALID_DATASET) {
        throw e;
      }
      throw new MalformedAnnotationException("no table", e);
    }
  }

  private void read(TableRows rows) throws IOException {
    for (BoxForm form : BoxForm.values()) {
      Optional<List<String>> four = form.columns().filter(columns::containsAll).findFirst();
      if (four.isPresent()) {
        int[] at = four.get().stream().mapToInt(columns::indexOf).toArray();
        rows.forEach(row -> add(row, form, IntStream.of(at).mapToObj(row::get).toList()));
        return;
      }
    }
    int cell = find(BOX_CELL);
    if (LabelStudioRegions.areIn(rows)) {
      rows.forEach(row -> LabelStudioRegions.add(row, pictureOf(row), all));
    } else if (cell >= 0) {
      rows.forEach(
          row ->
              add(
                  row,
                  BoxForm.CORNER_AND_SIZE,
                  NUMBER.matcher(row.get(cell)).results().map(MatchResult::group).toList()));
    }
  }

  private void add(List<String> row, BoxForm form, List<String> cells)
      throws MalformedAnnotationException {
    Annotation annotation = pictureOf(row).orElse(null);
    if (annotation != null && !cells.stream().allMatch(String::isBlank)) {
      if (cells.size() != 4) {
        throw new MalformedAnnotationException("a box has not four numbers", null);
      }
      annotation.sized(DrawnBox.number(cell(row, width)), DrawnBox.number(cell(row, height)));
      // A spreadsheet has saved 1280 as 1,280, and the coordinates would be misread like it.
      if (annotation.width % 1 > 0 || annotation.height % 1 > 0) {
        throw new MalformedAnnotationException("a size is no whole number", null);
      }
      all.add(
          annotation,
          new DrawnBox(
              cell(row, label), form.of(cells.stream().mapToDouble(DrawnBox::number).toArray())));
    }
  }

  /** The rows of a picture usually follow each other, and a missing one is to count once. */
  private Optional<Annotation> pictureOf(List<String> row) {
    if (!row.get(name).equals(written)) {
      written = row.get(name);
      picture = all.of(row.get(name), file);
    }
    return picture;
  }

  private static String cell(List<String> row, int column) {
    return column < 0 ? "" : row.get(column);
  }

  /** Returns the first column that the earliest of the expressions matches, or -1. */
  private int find(String... expressions) {
    return findExcept(-1, expressions);
  }

  private int findExcept(int taken, String... expressions) {
    return Stream.of(expressions)
        .map(Pattern::compile)
        .flatMap(
            wanted ->
                IntStream.range(0, columns.size())
                    .filter(at -> at != taken && wanted.matcher(columns.get(at)).matches())
                    .boxed())
        .findFirst()
        .orElse(-1);
  }
}
