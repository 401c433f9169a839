package io.trainyard.data.picture;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PictureColumns;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.table.NumberedColumns;
import io.trainyard.data.picture.table.PictureRowOptions;
import io.trainyard.data.picture.table.PixelCells;
import io.trainyard.data.picture.table.PixelSearch;
import io.trainyard.data.picture.table.RowLabels;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.column.ColumnsBesidePictures;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.io.function.IOSupplier;

/** Reads a table whose rows are the pixels of pictures. Holds one row in memory. Blocking. */
public final class PixelTableReader {
  private final Upload upload;
  private final ProfiledTable table;
  private final PixelCells cells;
  private final ColumnsBesidePictures others;
  private final ConstantPixels constant = new ConstantPixels();

  private PixelTableReader(Upload upload, ProfiledTable table, PixelCells cells) {
    this.upload = upload;
    this.table = table;
    this.cells = cells;
    List<Integer> rest = cells.otherColumns(table.layout().width());
    this.others =
        new ColumnsBesidePictures(table.layout(), table.profiles(), upload.options(), rest);
  }

  /**
   * Reads pictures if the user asks for them, or if the table clearly holds nothing else.
   *
   * @param otherwise reads any other table
   */
  public static ParsedDataset read(
      Upload upload, ProfiledTable table, IOSupplier<ParsedDataset> otherwise) throws IOException {
    PictureRowOptions options = new PictureRowOptions(upload.options());
    if (options.asked()) {
      options.refuseObstacle();
      PixelCells cells = find(table, upload).orElseThrow(() -> noPictures(table));
      return new PixelTableReader(upload, table, cells).stage();
    }
    Optional<PixelCells> found =
        options.isOpen() && upload.options().predict() != LabelKind.TAGS
            ? find(table, upload)
            : Optional.empty();
    return found.isPresent() && found.get().lookLikePictures(table.rows())
        ? new PixelTableReader(upload, table, found.get()).guess(options, otherwise)
        : otherwise.get();
  }

  private static Optional<PixelCells> find(ProfiledTable table, Upload upload) throws IOException {
    List<String> names = table.layout().names();
    // The label of a table without numbered columns may be one that only another reader knows.
    int label =
        NumberedColumns.among(names, -1).isPresent()
            ? RowLabels.asked(table.layout(), upload.options())
            : -1;
    return new PixelSearch(names, table.rows()).find(label);
  }

  private static TrainyardException noPictures(ProfiledTable table) {
    return DatasetErrors.invalidOption("as", ReasonCode.NO_PICTURES_IN_TABLE, table.text().name());
  }

  private ParsedDataset guess(PictureRowOptions options, IOSupplier<ParsedDataset> otherwise)
      throws IOException {
    boolean clear =
        cells.clue() != PixelCells.Clue.SOMETHING_ELSE
            && options.allowGuess(others, cells.isOneCell())
            && (cells.isOneCell() || hasOnlyPixels());
    return clear
        ? stage()
        : otherwise.get().with(PictureRowOptions.offer(cells.describe(table.layout().names())));
  }

  /** A row with a gap or a larger number is valid in a table, but would be a faulty picture. */
  private boolean hasOnlyPixels() throws IOException {
    try (DataRows rows = table.rows().open()) {
      Row row = new Row();
      while (rows.read(row)) {
        if (!cells.positions().stream().allMatch(at -> PixelCells.isPixel(row.cell(at)))) {
          return false;
        }
      }
    }
    return true;
  }

  private ParsedDataset stage() throws IOException {
    RowLabels labels = RowLabels.of(table, others, upload.options());
    return FileStaging.read(
        upload, files -> stage(PictureRowStaging.of(files, upload, table, labels)));
  }

  private ParsedDataset stage(PictureRowStaging staging) throws IOException {
    List<String> names = table.layout().names();
    List<String> pixels = cells.positions().stream().map(names::get).toList();
    add(table, cells, false, staging);
    PictureColumns columns =
        new PictureColumns(
            staging.labels().column().name(),
            pixels,
            cells.rows(),
            cells.isOneCell() ? Map.of() : constant.values());
    if (upload.test().isPresent()) {
      addTest(upload.test().get(), columns, staging);
    }
    return staging.toDataset(columns, cells.describe(names));
  }

  private void addTest(DatasetFile file, PictureColumns columns, PictureRowStaging staging)
      throws IOException {
    List<String> names = table.layout().names();
    try (ProfiledTable test =
        ProfiledTable.open(file, upload.folder(), null, upload.options().header(), names)) {
      List<Integer> positions =
          !test.layout().header() && test.layout().width() == names.size()
              ? cells.positions()
              : IntStream.of(test.layout().find(columns.pictures())).boxed().toList();
      if (positions.contains(-1)
          || (!test.layout().header() && test.layout().width() != names.size())) {
        throw RowLabels.missingIn(
            test, test.layout().header() ? cells.describe(names) : columns.label());
      }
      add(
          test,
          new PixelCells(positions, cells.rows(), cells.columns(), cells.clue()),
          true,
          staging);
    }
  }

  private void add(ProfiledTable rows, PixelCells place, boolean test, PictureRowStaging staging)
      throws IOException {
    staging.forEach(
        rows,
        test,
        (row, label, origin) -> {
          try {
            int[] pixels = place.read(row::cell);
            staging.pictures().add(label, origin, place.picture(pixels));
            constant.add(pixels);
          } catch (UnreadablePictureException e) {
            staging.leaveOut(origin, e);
          }
        });
  }

  /** Finds the pixels that are the same in all pictures. Not thread-safe. */
  private static final class ConstantPixels {
    private final BitSet varying = new BitSet();
    private int[] first = {};

    void add(int[] pixels) {
      if (first.length == 0) {
        first = pixels;
      }
      for (int at = varying.nextClearBit(0);
          at < pixels.length;
          at = varying.nextClearBit(at + 1)) {
        varying.set(at, pixels[at] != first[at]);
      }
    }

    /** Returns the value of each constant pixel by its position. */
    Map<Integer, Integer> values() {
      return IntStream.range(0, first.length)
          .filter(at -> !varying.get(at))
          .boxed()
          .collect(Collectors.toMap(at -> at, at -> first[at]));
    }
  }
}
