package io.trainyard.data.picture;

import io.trainyard.contract.dataset.PictureColumns;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.table.EmbeddedPictures;
import io.trainyard.data.picture.table.PixelCells;
import io.trainyard.data.picture.table.PixelSearch;
import io.trainyard.data.picture.table.TrainedPixels;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.column.ColumnsBesidePictures;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.LayoutDetection;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.SkippedRows;
import io.trainyard.data.table.file.TableLayout;
import io.trainyard.data.table.file.TableText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.io.function.IOBiConsumer;
import org.jspecify.annotations.Nullable;

/** Converts the pictures in new rows, and in tables of them, for a model. Thread-safe. */
record NewPictureRows(PictureItemPreparer preparer, TrainedPixels trained) {
  /** The approximate memory of a cell in addition to its characters. */
  private static final int CELL_BYTES = 50;

  /** Converts a single row; empty if it has no pixels. */
  Optional<PreparedItem> prepare(Map<String, @Nullable Object> row) {
    List<String> names = List.copyOf(row.keySet());
    List<String> cells =
        names.stream().map(name -> Objects.toString(row.get(name), "").strip()).toList();
    return trained
        .among(names, PixelSearch.inRow(names, cells))
        .map(place -> prepare(place, cells));
  }

  private PreparedItem prepare(PixelCells place, List<String> cells) {
    try {
      TrainedPixels.Filled filled = trained.read(place, cells);
      List<String> notes =
          filled.gaps() == 0
              ? List.of()
              : List.of("Missing pixels were filled with black: " + filled.gaps() + ".");
      return new PreparedItem(preparer.content(filled.picture()), null, notes, null);
    } catch (UnreadablePictureException e) {
      throw new InvalidPictureException(e);
    }
  }

  /** Returns the notes about a table; empty, and adds nothing, if its rows have no pictures. */
  Optional<List<String>> read(DatasetFile file, Path scratch, ItemSink sink) throws IOException {
    Optional<EmbeddedPictures> embedded = EmbeddedPictures.open(file, scratch);
    if (embedded.isPresent()) {
      try (EmbeddedPictures rows = embedded.get()) {
        return Optional.of(readFiles(rows, sink));
      }
    }
    try (TableText text = TableText.open(file, scratch)) {
      return readPixels(text, sink);
    }
  }

  private List<String> readFiles(EmbeddedPictures rows, ItemSink sink) throws IOException {
    List<Integer> kept = rows.others();
    List<String> names = kept.stream().map(rows.table().layout().names()::get).toList();
    sink.begin(names, label(names, names, true));
    addAll(
        rows.table().rows(),
        sink,
        (name, row) -> {
          PendingPicture file = rows.in(row);
          List<String> cells = kept.stream().map(at -> row.cell(at).toString()).toList();
          sink.addIndependent(name, cells, file.bytes(), () -> preparer.start(item(file)));
        });
    return rows.table().text().warnings();
  }

  private static Item item(PendingPicture file) throws IOException {
    try {
      return Item.Picture.of(file.unpack(), PictureUse.Invert.AUTO, PictureUse.Fit.AUTO);
    } catch (UnreadablePictureException e) {
      throw new InvalidPictureException(e);
    }
  }

  private Optional<List<String>> readPixels(TableText text, ItemSink sink) throws IOException {
    TableLayout layout = LayoutDetection.detect(text, null, (Boolean) null, List.of());
    List<String> names = layout.names();
    DataRows.Source rows =
        () ->
            DataRows.open(
                text, layout, ProfiledTable.refusing(text.name(), layout), SkippedRows.TOTALS);
    Optional<PixelCells> found = trained.among(names, new PixelSearch(names, rows).find(-1));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    List<String> others = found.get().otherColumns(names.size()).stream().map(names::get).toList();
    sink.begin(names, label(names, others, layout.header()));
    addAll(
        rows,
        sink,
        (name, row) -> {
          List<String> cells = row.texts(names.size());
          long bytes = cells.stream().mapToLong(cell -> CELL_BYTES + cell.length()).sum();
          sink.addIndependent(name, cells, bytes, () -> done(prepare(found.get(), cells)));
        });
    return Optional.of(text.warnings());
  }

  private static ItemSink.PendingItem done(PreparedItem item) {
    return () -> item;
  }

  /** Rows are named by their numbers. */
  private static void addAll(DataRows.Source rows, ItemSink sink, IOBiConsumer<String, Row> add)
      throws IOException {
    long[] count = {0};
    rows.forEach(row -> {
      sink.atLine(row.line());
      add.accept(Long.toString(++count[0]), row);
    });
    sink.flush();
  }

  /**
   * Finds the label column: that of the training, or one with a usual name or, without a header,
   * the only other column.
   */
  private ItemSink.@Nullable LabelColumn label(
      List<String> names, List<String> others, boolean header) {
    PictureColumns learned = trained.trained();
    return others.stream()
        .filter(name -> learned != null && name.equalsIgnoreCase(learned.label()))
        .findFirst()
        .or(() ->
            others.stream()
                .filter(
                    name -> header ? ColumnsBesidePictures.hasLabelName(name) : others.size() == 1)
                .findFirst())
        .map(name -> new ItemSink.LabelColumn(name, names.indexOf(name), null))
        .orElse(null);
  }
}
