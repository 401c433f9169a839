package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.table.cell.TextCells;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stages the rows of a table, each as one double for every input, followed by its lists and codes,
 * its texts and a label that is a number. Rows without a class are left out and counted. Not
 * thread-safe.
 */
final class RowStaging {
  private static final int SAMPLES = 20;
  private static final int SAMPLE_CELLS = 20_000;

  private final ItemStaging staging;

  private final StagedCells kept;
  private final StagedTexts texts;
  private final List<ItemSample> samples = new ArrayList<>();
  private final List<Unit> units;
  private long withoutClass;

  /**
   * @param units of each input, and then of the label
   */
  RowStaging(ItemStaging staging, StagedCells kept, StagedTexts texts, List<Unit> units) {
    this.units = units;
    this.kept = kept;
    this.texts = texts;

    this.staging = staging;
  }

  /** The first rows with their cells as text, one for each input and text. */
  List<ItemSample> samples() {
    return samples;
  }

  long withoutClass() {
    return withoutClass;
  }

  void addAll(
      ProfiledTable table,
      ImportCellReader inputs,
      int[] textColumns,
      int classColumn,
      LabelCells labels,
      Split split,
      Function<Row, ItemOrigin> origins)
      throws IOException {
    String file = table.text().name();
    DatasetFaults faults = staging.faults();
    String className = table.layout().names().get(classColumn);
    ByteBuffer item =
        ByteBuffer.allocate(kept.bytes() + texts.bytes() + LabelCells.bytes(labels.isNumber()));
    try (DataRows rows = table.rowsReportingTo(faults).open()) {
      Row row = new Row();
      while (rows.read(row)) {
        String name = labels.name(row.cell(classColumn));
        DatasetFault refused = refusedUnit(table, row, inputs, classColumn);
        if (refused != null) {
          faults.add(refused);
        } else if (name == null) {
          withoutClass++;
        } else if (labels.isValid(name)) {
          List<String> cells =
              IntStream.of(textColumns).mapToObj(column -> cell(row, column)).toList();
          inputs.read(row, item.clear());
          kept.write(input -> row.cell(inputs.position(input)), item);
          texts.write(cells, item);
          labels.write(row.cell(classColumn), item);
          staging.add(split, labels.stage(split, name), item.array(), origins.apply(row));
          addSample(
              row,
              inputs,
              cells,
              labels.isNumber() ? Words.printable(cell(row, classColumn)) : name);
        } else {
          faults.add(
              DatasetFault.ofLine(
                  file, row.line(), className, ImportNote.FAULT_CLASS_NAME.sentence()));
        }
      }
    }
  }

  private @Nullable DatasetFault refusedUnit(
      ProfiledTable table, Row row, ImportCellReader inputs, int classColumn) {
    for (int i = 0; i < units.size(); i++) {
      int column = i < inputs.size() ? inputs.position(i) : classColumn;
      if (units.get(i).refuses(row.cell(column))) {
        String why =
            ImportNote.FAULT_UNIT.sentence(Words.printable(cell(row, column)), units.get(i).sign());
        return DatasetFault.ofLine(
            table.text().name(), row.line(), table.layout().names().get(column), why);
      }
    }
    return null;
  }

  private void addSample(
      Row row, ImportCellReader inputs, List<String> textCells, String className) {
    if (samples.size() < SAMPLES && samples.size() * inputs.size() < SAMPLE_CELLS) {
      samples.add(
          ItemSample.row(
              className,
              Stream.concat(
                      IntStream.range(0, inputs.size())
                          .mapToObj(input -> Words.printable(cell(row, inputs.position(input)))),
                      textCells.stream().map(TextCells::shown))
                  .toList()));
    }
  }

  private static String cell(Row row, int column) {
    return row.cell(column).toString();
  }
}
