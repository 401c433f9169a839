package io.trainyard.data.picture.table;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.heuristics.AskedColumns;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.table.LabelCells;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableWarnings;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnsBesidePictures;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.ParquetParts;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.TableLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The labels and splits of the rows of a table of pictures. Not thread-safe. */
public final class RowLabels {
  private static final int MAX_NAMED = 10;

  private final TableColumn column;
  private final LabelCells labels;
  private final Optional<TableColumn> split;
  private final List<String> leftOut;
  private long unlabelled;

  private RowLabels(ColumnsBesidePictures others, String label, UploadOptions options) {
    this.column = others.label(label, options.predict());
    this.labels = new LabelCells(column, column.syntax(), null);
    this.split =
        others.split().filter(found -> found.index() != column.index() && options.split() == null);
    this.leftOut = others.informative().stream().filter(name -> !name.equals(label)).toList();
  }

  /** Throws INVALID_DATASET if no column has the labels, or if it is not clear which. */
  public static RowLabels of(
      ProfiledTable table, ColumnsBesidePictures others, UploadOptions options) {
    int asked = asked(table.layout(), options);
    List<String> possible =
        asked < 0 ? others.possibleLabels() : List.of(table.layout().names().get(asked));
    if (possible.isEmpty()) {
      throw DatasetErrors.invalidFile(ReasonCode.PICTURE_ROWS_UNLABELLED, table.text().name());
    }
    if (possible.size() > 1) {
      throw ColumnsBesidePictures.question(possible);
    }
    return new RowLabels(others, possible.get(0), options);
  }

  /** The position of the label that the options name; -1 if they name none. */
  public static int asked(TableLayout layout, UploadOptions options) {
    return AskedColumns.label(options)
        .map(name -> ColumnDetection.find(layout, "label", name))
        .orElse(-1);
  }

  public TableColumn column() {
    return column;
  }

  public interface Visitor {
    void visit(Row row, SplitAndClass place, ItemOrigin origin) throws IOException;
  }

  /** Visits the rows of the training table, or of a test table, and reports the faulty ones. */
  public void forEach(ProfiledTable table, boolean test, DatasetFaults faults, Visitor visitor)
      throws IOException {
    String file = table.text().name();
    int label = test ? labelIn(table) : column.index();
    table
        .rowsReportingTo(faults)
        .forEach(row -> {
          String name = labels.name(row.cell(label));
          if (name == null) {
            unlabelled++;
          } else if (labels.isValid(name)) {
            String value =
                labels.isNumber() ? Double.toString(labels.value(row.cell(label))) : name;
            SplitAndClass place =
                SplitAndClass.of(test ? Split.TEST : splitOf(row), Optional.of(value));
            visitor.visit(row, place, new ItemOrigin(file, row.line(), List.of()));
          } else {
            faults.add(
                DatasetFault.ofLine(
                    file, row.line(), column.name(), ImportNote.FAULT_CLASS_NAME.sentence()));
          }
        });
  }

  private int labelIn(ProfiledTable test) {
    int found =
        test.layout().header() ? test.layout().find(List.of(column.name()))[0] : column.index();
    if (found < 0) {
      throw missingIn(test, column.name());
    }
    return found;
  }

  public static TrainyardException missingIn(ProfiledTable test, String columns) {
    return TrainyardException.of(
        ErrorCode.INVALID_DATASET,
        CodedReason.of(ReasonCode.COLUMNS_MISSING, test.text().name(), columns),
        "the training table");
  }

  private Split splitOf(Row row) {
    return split
        .flatMap(found -> ColumnsBesidePictures.splitOf(row.cell(found.index()).toString()))
        .orElse(Split.TRAINING);
  }

  /** Says where the splits come from, unless they are drawn. */
  public Optional<DataWarning> splitNote() {
    Map<String, String> random = Map.of("split", SplitKind.RANDOM.word());
    return split.map(found ->
        found.name().equals(ParquetParts.SPLIT_COLUMN)
            ? DataWarning.of(ImportNote.SPLITS_FROM_FILES, random)
            : DataWarning.of(ImportNote.SPLITS_FROM_COLUMN, random, found.name()));
  }

  /** Returns notes about the rows and columns that were left out so far. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(TableWarnings.unlabelled(column, unlabelled));
    NamingNotes.of(ImportNote.COLUMNS_BESIDE_PICTURES, leftOut, MAX_NAMED).ifPresent(notes::add);
    return notes;
  }
}
