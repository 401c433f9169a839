package io.trainyard.data.table.leak;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.column.CodeDetection;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;

/**
 * Finds whole numbers that are codes although their name does not say so: rows of one number agree
 * in their label, and rows of neighbouring numbers do not. Their order then tells nothing.
 */
final class UnnamedCodes {
  private static final int MAX_CANDIDATES = 20;
  private static final int MAX_ROWS = 50_000;

  /** With fewer codes, neighbours can differ by chance, and trees separate them anyway. */
  private static final int MIN_CODES = 30;

  /** The limit is a fraction of the difference between any two labels. */
  private static final double AGREEING = 0.6;

  private static final double UNRELATED = 0.75;

  private UnnamedCodes() {}

  /** The columns of the table with such numbers as categories; adds a note for each. */
  static List<TableColumn> asCategories(TableScan table, List<DataWarning> notes)
      throws IOException {
    List<TableColumn> candidates =
        table.columns().stream()
            .filter(column -> CodeDetection.mayHaveCodes(column) && !table.isAskedInput(column))
            .filter(column -> ColumnPreviews.of(column).distinct() >= MIN_CODES)
            .limit(MAX_CANDIDATES)
            .toList();
    List<double[]> rows = candidates.isEmpty() ? List.of() : read(table, candidates);
    List<TableColumn> columns = new ArrayList<>(table.columns());
    for (int at = 0; at < candidates.size(); at++) {
      TableColumn column = candidates.get(at);
      if (areCodes(rows, at + 1, table.labelColumn().isNumberLabel())) {
        columns.set(columns.indexOf(column), column.asCategory());
        notes.add(
            DataWarning.of(
                ImportNote.NUMBERS_AS_CODES,
                Map.of(),
                Words.printable(column.name()),
                TableScan.inCommand(column) + "=number"));
      }
    }
    return columns;
  }

  /** Returns rows of a label and its numbers, shuffled because rows of one day are alike, too. */
  private static List<double[]> read(TableScan table, List<TableColumn> candidates)
      throws IOException {
    List<CellParser> parsers = candidates.stream().map(TableHead::parser).toList();
    List<double[]> all = new ArrayList<>();
    Random random = new Random(0);
    try (DataRows rows = table.rows().open()) {
      for (Row row = new Row(); rows.read(row); ) {
        double label =
            random.nextLong(table.rowCount()) < MAX_ROWS
                ? table.label().applyAsDouble(row)
                : Double.NaN;
        if (!Double.isNaN(label)) {
          double[] numbers = new double[1 + parsers.size()];
          numbers[0] = label;
          for (int at = 0; at < parsers.size(); at++) {
            numbers[at + 1] = parsers.get(at).parse(row.cell(candidates.get(at).index()));
          }
          all.add(numbers);
        }
      }
    }
    Collections.shuffle(all, random);
    return all;
  }

  private static boolean areCodes(List<double[]> rows, int column, boolean number) {
    Map<Double, List<Double>> labels = new TreeMap<>();
    rows.stream()
        .filter(row -> !Double.isNaN(row[column]))
        .forEach(row -> labels.computeIfAbsent(row[column], code -> new ArrayList<>()).add(row[0]));
    DoubleBinaryOperator difference =
        (first, other) -> number ? Math.abs(first - other) : first == other ? 0 : 1;
    DoubleSummaryStatistics same = new DoubleSummaryStatistics();
    DoubleSummaryStatistics neighbours = new DoubleSummaryStatistics();
    List<Double> before = List.of();
    for (List<Double> own : labels.values()) {
      // A few frequent numbers, such as 0, must not decide for all.
      for (int i = 1; i < Math.min(Math.min(own.size(), before.size()), MIN_CODES); i++) {
        same.accept(difference.applyAsDouble(own.get(i), own.get(i - 1)));
        neighbours.accept(difference.applyAsDouble(own.get(i), before.get(i)));
      }
      before = own;
    }
    double any =
        IntStream.range(1, rows.size())
            .mapToDouble(i -> difference.applyAsDouble(rows.get(i)[0], rows.get(i - 1)[0]))
            .average()
            .orElse(0);
    double differing = number ? neighbours.getCount() : neighbours.getSum();
    return differing >= 3 * MIN_CODES
        && same.getAverage() < AGREEING * neighbours.getAverage()
        && neighbours.getAverage() > UNRELATED * any;
  }
}
