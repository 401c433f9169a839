package io.trainyard.data.table.leak;

import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.split.Groups;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Rows of a table in random order, read before they are staged. Rows with equal inputs count once.
 *
 * @param ranks for each column, the rank of its cell in each row. Words have no meaningful order
 * @param labels the rank of each row's label
 * @param share the fraction of the table's rows that was drawn
 */
@SuppressWarnings("ArrayRecordComponent") // Samples are never compared.
record CellSample(int[][] ranks, int[] labels, double share) {
  private static final int MAX_ROWS = 50_000;
  private static final int MAX_CELLS = 1_000_000;

  static CellSample of(TableScan table, List<TableColumn> columns) throws IOException {
    double wanted = Math.min(MAX_ROWS, MAX_CELLS / (1 + columns.size()));
    double share = Math.min(1, wanted / table.rowCount());
    List<ToDoubleFunction<Row>> readers = new ArrayList<>();
    columns.forEach(column -> readers.add(reader(column)));
    readers.add(table.label());
    List<double[]> rows = new ArrayList<>();
    Set<Long> seen = new HashSet<>();
    Random random = new Random(0);
    try (DataRows all = table.rows().open()) {
      for (Row row = new Row(); all.read(row); ) {
        if (random.nextDouble() < share
            && !Double.isNaN(table.label().applyAsDouble(row))
            && seen.add(inputsOf(row, table))) {
          rows.add(cells(row, readers));
        }
      }
    }
    Collections.shuffle(rows, random);
    int[][] ranks =
        IntStream.range(0, columns.size()).mapToObj(at -> ranks(rows, at)).toArray(int[][]::new);
    return new CellSample(ranks, ranks(rows, columns.size()), share);
  }

  int rows() {
    return labels.length;
  }

  private static ToDoubleFunction<Row> reader(TableColumn column) {
    ToDoubleFunction<CharSequence> value =
        column.isInput() && column.syntax() != null
            ? TableHead.parser(column)::parse
            : RepeatedIds::key;
    return row -> value.applyAsDouble(row.cell(column.index()));
  }

  private static long inputsOf(Row row, TableScan table) {
    return table.columns().stream()
        .filter(TableColumn::isInput)
        .mapToLong(column -> RepeatedIds.key(row.cell(column.index())))
        .reduce(1, SeedMixer::mix);
  }

  private static double[] cells(Row row, List<ToDoubleFunction<Row>> readers) {
    return readers.stream().mapToDouble(reader -> reader.applyAsDouble(row)).toArray();
  }

  private static int[] ranks(List<double[]> rows, int column) {
    return Groups.ranks(rows.stream().mapToDouble(row -> row[column]).toArray());
  }
}
