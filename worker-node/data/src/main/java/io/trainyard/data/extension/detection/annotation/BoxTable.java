package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.folder.BoxForm;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.predict.TableRows;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.lang3.ArrayUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads a CSV table with a row for each box, or one of Label Studio with a row for each picture. A
 * row without a box is a picture without objects.
 */
final class BoxTable {

  private static final List<String> RETINANET =
      List.of("file", "xmin", "ymin", "xmax", "ymax", "class");
  private static final int MAX_TABLES = 1000;
  private static final int MAX_SURVEYED = 1000;
  private static final Pattern GAP = Pattern.compile("(?i)\\s*(nan?|n/a|null|none|-)?\\s*");
  private static final Pattern PICTURE = Pattern.compile("(?i).*\\.(jpe?g|png|bmp|tiff?|webp)");

  /** The 64 of {@code np.float64(12.0)} is part of a word. */
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])-?[\\d.]+([eE][-+]?\\d+)?");

  private final Annotations all;
  private final ArchivePath file;
  private final TableRows rows;
  private final List<String> columns;
  private final int name;
  private final int label;
  private final int rotation;
  private int width = -1;
  private int height = -1;
  private @Nullable String written;
  private Optional<Annotation> picture = Optional.empty();

  private BoxTable(Annotations all, ArchivePath file, TableRows rows) {
    this.all = all;
    this.file = file;
    this.rows = rows;
    this.columns =
        rows.columns().equals(BoxForm.UNNAMED)
            ? RETINANET
            : rows.columns().stream().map(BoxForm::plain).toList();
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
    this.rotation = find("rotation");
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
      try (TableRows rows = open(all.files.archive().unpacked(copy, file.file()), all)) {
        new BoxTable(all, file, rows).read();
      }
    } finally {
      PatientFiles.delete(copy);
    }
  }

  private static TableRows open(DatasetFile table, Annotations all) throws IOException {
    try {
      return TableRows.openWith(table, all.files.folder, null);
    } catch (TrainyardException e) {
      if (e.problem().code() != ErrorCode.INVALID_DATASET) {
        throw e;
      }
      all.unreadTable = all.unreadTable.or(() -> Optional.of(e));
      throw new MalformedAnnotationException(
          0, ImportNote.FAULT_NO_ANNOTATION.sentence(all.format), e);
    }
  }

  private void read() throws IOException {
    for (BoxForm form : BoxForm.values()) {
      Optional<List<String>> four = form.columns().filter(columns::containsAll).findFirst();
      if (four.isPresent()) {
        read(form, four.get().stream().mapToInt(columns::indexOf).toArray());
        return;
      }
    }
    int cell = find("bbox|boundingbox");
    if (LabelStudioRegions.areIn(rows)) {
      all.unreadTable = Optional.of(BoxRefusal.LAYOUT.of(file.toString()));
      LabelStudioRegions regions = new LabelStudioRegions(this, all);
      forEach(row -> regions.add(row, () -> pictureOf(row)));
    } else if (cell >= 0) {
      read(BoxForm.CORNER_AND_SIZE, cell);
    } else {
      suspectColumns();
    }
  }

  /** A table of boxes has rows with a picture and four numbers, and often repeats pictures. */
  private void suspectColumns() throws IOException {
    List<String> pictures = new ArrayList<>();
    rows.forEach(row -> {
      if (pictures.size() < MAX_SURVEYED && NUMBER.matcher(row.toString()).results().count() >= 4) {
        row.stream().filter(PICTURE.asMatchPredicate()).findFirst().ifPresent(pictures::add);
      }
    });
    if (!pictures.isEmpty()) {
      TrainyardException refusal = BoxRefusal.COLUMNS.of(file.toString());
      all.unreadTable = Optional.of(refusal);
      if (Set.copyOf(pictures).size() < pictures.size() || columns.get(0).equals("1")) {
        all.suspect(refusal);
      }
    }
  }

  /** Takes the four columns of a box, or the one that has all its numbers. */
  private void read(BoxForm form, int... at) throws IOException {
    boolean sized = form != BoxForm.CORNERS && at.length > 1;
    if (sized && !(at[2] == at[1] + 1 && at[3] == at[1] + 2)) {
      at[2] = sideOfBox("w");
      at[3] = sideOfBox("h");
    }
    width = findExcept(sized ? at[2] : -1, "(image|img|original)w", "w\\d?");
    height = findExcept(sized ? at[3] : -1, "(image|img|original)h", "h\\d?");
    BoxCells numbers =
        new BoxCells(rows, ArrayUtils.addAll(at.length > 1 ? at : null, width, height));
    forEach(row -> add(row, form, at, numbers));
  }

  /** Beside w, bbox_width or the like, a plain width is the picture's, unless it follows y. */
  private int sideOfBox(String side) {
    return columnsLike("(b|obj|object|rect)?" + side)
        .filter(at -> !rows.columns().get(at).matches("(?i)width|height"))
        .findFirst()
        .orElse(columns.indexOf(side));
  }

  private void forEach(IOConsumer<List<String>> visitor) throws IOException {
    for (var row = rows.next(); row.isPresent(); row = rows.next()) {
      visitor.accept(List.copyOf(row.get().values()));
    }
  }

  private void add(List<String> row, BoxForm form, int[] at, BoxCells numbers) {
    Annotation annotation = pictureOf(row).orElse(null);
    if (annotation == null) {
      return;
    }
    List<String> cells =
        at.length == 1
            ? NUMBER.matcher(row.get(at[0])).results().map(MatchResult::group).toList()
            : IntStream.of(at).mapToObj(row::get).toList();
    double[] values =
        cells.stream().mapToDouble(at.length > 1 ? numbers::number : DrawnBox::number).toArray();
    int bad = ArrayUtils.indexOf(values, Double.NaN);
    if (cells.stream().allMatch(GAP.asMatchPredicate())) {
      all.mark(annotation, cell(row, label));
    } else if (cells.size() != 4) {
      String why = ImportNote.FAULT_BOX_NUMBERS.sentence(cells.size());
      all.fail(annotation, rows.line(), rows.columns().get(at[0]), why);
    } else if (bad >= 0) {
      String why = ImportNote.FAULT_BOX_NUMBER.sentence(Words.printable(cells.get(bad)));
      all.fail(annotation, rows.line(), rows.columns().get(at[bad % at.length]), why);
    } else {
      annotation.vague = at.length == 1 || columns.get(at[0]).equals("x");
      add(annotation, DrawnBox.of(cell(row, label), form, values), row, numbers);
    }
  }

  private void add(Annotation annotation, DrawnBox box, List<String> row, BoxCells numbers) {
    double right = numbers.number(cell(row, width));
    double bottom = numbers.number(cell(row, height));
    // Beside two corners, a table may repeat the size of the box.
    boolean ofBox =
        Math.abs(right - box.bounds().width()) <= 1
            && Math.abs(bottom - box.bounds().height()) <= 1;
    if (!ofBox) {
      annotation.sized(right, bottom);
    }
    DrawnBox turned = box.turned(DrawnBox.number(cell(row, rotation)));
    if (!turned.equals(box)) {
      all.notes.add(ImportNote.BOXES_ROTATED, annotation.picture.whole());
    }
    all.add(annotation, turned);
  }

  /** The rows of a picture usually follow each other, and a missing one is to count once. */
  private Optional<Annotation> pictureOf(List<String> row) {
    if (!row.get(name).equals(written)) {
      written = row.get(name);
      picture = all.of(row.get(name), file);
    }
    return picture;
  }

  static String cell(List<String> row, int column) {
    return column < 0 ? "" : row.get(column);
  }

  /** Returns the first column that the earliest of the expressions matches, or -1. */
  int find(String... expressions) {
    return findExcept(-1, expressions);
  }

  private int findExcept(int taken, String... expressions) {
    return Stream.of(expressions)
        .flatMapToInt(this::columnsLike)
        .filter(at -> at != taken)
        .findFirst()
        .orElse(-1);
  }

  private IntStream columnsLike(String expression) {
    return IntStream.range(0, columns.size()).filter(at -> columns.get(at).matches(expression));
  }
}
