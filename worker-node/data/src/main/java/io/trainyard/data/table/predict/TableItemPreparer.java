package io.trainyard.data.table.predict;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.folder.FileKind;
import io.trainyard.data.folder.NewFiles;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.file.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts rows, or the values of their cells, for one request. */
public final class TableItemPreparer implements ItemPreparer {
  private static final int MAX_SHOWN_COLUMNS = 10;
  private static final int EMPTY_CELL_BYTES = 100;

  private final TablePreparation preparation;
  private final DateOrder dates;
  private final PredictionRowPreparer rows;

  public TableItemPreparer(TablePreparation preparation) {
    this(preparation, DateOrder.AS_TRAINED);
  }

  private TableItemPreparer(TablePreparation preparation, DateOrder dates) {
    this.dates = dates;
    this.preparation = preparation;
    this.rows = new PredictionRowPreparer(preparation, dates);
  }

  @Override
  public ItemPreparer reading(DateOrder order) {
    return order == dates ? this : new TableItemPreparer(preparation, order);
  }

  @Override
  public TablePreparation preparation() {
    return preparation;
  }

  @Override
  public void checkKind(Class<? extends Item> kind) {
    if (kind == Item.Picture.class && !preparation.hasOnlyOneText()) {
      throw TrainyardException.of(
          ErrorCode.INVALID_ITEM, CodedReason.of(ReasonCode.MODEL_NEEDS_TABLE), columns());
    }
  }

  @Override
  public PreparedItem prepare(Item item) {
    return finish(rows, rows.start(cells(item)));
  }

  @Override
  public ItemSink.PendingItem start(Item item) {
    return start(rows, cells(item));
  }

  private static ItemSink.PendingItem start(
      PredictionRowPreparer rows, Map<String, ? extends @Nullable Object> row) {
    PredictionRowPreparer.Encoded encoded = rows.start(row);
    return () -> finish(rows, encoded);
  }

  private static PreparedItem finish(
      PredictionRowPreparer rows, PredictionRowPreparer.Encoded row) {
    return new PreparedItem(rows.finish(row), null, row.sentences(), null);
  }

  @Override
  public List<String> read(DatasetFile file, Path scratch, List<String> classes, ItemSink sink)
      throws IOException {
    List<String> listed =
        preparation.hasOnlyOneText()
            ? NewFiles.readListed(file, FileKind.TEXTS, scratch, classes, this, sink)
            : List.of();
    if (!listed.isEmpty()) {
      return Stream.concat(listed.stream(), notes().stream()).toList();
    }
    try (TableRows table = TableRows.open(file, scratch, preparation)) {
      PredictionRowPreparer ofFile = table.preparer(preparation, dates);
      sink.begin(table.columns(), labelColumn(table));
      List<String> lacking = table.lacking(preparation);
      if (!lacking.isEmpty()) {
        sink.lacks(lacking);
      }
      long number = 0;
      for (var row = table.next(); row.isPresent(); row = table.next()) {
        var cells = row.get();
        number++;
        sink.atLine(table.line());
        List<String> texts = List.copyOf(cells.values());
        sink.addIndependent(
            Long.toString(number), texts, memory(texts), () -> start(ofFile, cells));
      }
      sink.flush();
      return ofFile.notes();
    }
  }

  private static long memory(List<String> cells) {
    return cells.stream()
        .mapToLong(cell -> EMPTY_CELL_BYTES + (long) Character.BYTES * cell.length())
        .sum();
  }

  private ItemSink.@Nullable LabelColumn labelColumn(TableRows table) {
    String name = Objects.requireNonNullElse(preparation.classColumn(), "");
    int index = name.isEmpty() ? -1 : find(table.columns(), name);
    return index < 0
        ? null
        : new ItemSink.LabelColumn(
            name,
            index,
            LabelKind.of(preparation).hasClasses()
                ? null
                : table.numbers(index, Unit.ofLabel(preparation)));
  }

  /** Without names, the column is the same one only in a table of the same width. */
  private int find(List<String> columns, String name) {
    if (preparation.header()) {
      return WordIndex.of(columns).find(name);
    }
    List<String> trained = preparation.columns();
    return columns.size() == trained.size() ? trained.indexOf(name) : -1;
  }

  private Map<String, @Nullable Object> cells(Item item) {
    if (item instanceof Item.Picture file) {
      return byName(Collections.singletonList(text(file.file(PictureUse.MAX_FILE_BYTES))));
    }
    return item instanceof Item.Row row ? known(row) : byName(((Item.Values) item).values());
  }

  /** A model of one text takes a file as that text. */
  private static String text(byte[] file) {
    try {
      return TextFile.read("The file", new ByteArrayInputStream(file), null)
          .map(TextFile::text)
          .orElseThrow(() ->
              new TrainyardException(
                      ErrorCode.INVALID_ITEM,
                      "This model was trained on texts, and the file is no text file.")
                  .withReason(ReasonCode.MODEL_NEEDS_TABLE));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Rejects a row without any of the columns, because all such rows get the same prediction. */
  private Map<String, @Nullable Object> known(Item.Row row) {
    WordIndex given = WordIndex.of(List.copyOf(row.cells().keySet()));
    if (preparation.learnedColumns().stream().noneMatch(name -> given.find(name) >= 0)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_ITEM,
          "row",
          "The row has none of the columns that the model learned from: " + columns() + ".");
    }
    return row.cells();
  }

  private Map<String, @Nullable Object> byName(List<@Nullable Object> values) {
    List<String> inputs = preparation.learnedColumns();
    if (values.size() != inputs.size()) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_ITEM,
          "item",
          "This model needs one value for each of its %s columns, not %s: %s."
              .formatted(inputs.size(), values.size(), columns()));
    }
    Map<String, @Nullable Object> cells = new LinkedHashMap<>();
    for (int i = 0; i < values.size(); i++) {
      cells.put(inputs.get(i), values.get(i));
    }
    return cells;
  }

  private String columns() {
    return Words.some(preparation.learnedColumns(), MAX_SHOWN_COLUMNS);
  }

  @Override
  public List<String> notes() {
    return rows.notes();
  }
}
