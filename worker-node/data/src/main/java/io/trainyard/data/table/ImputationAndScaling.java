package io.trainyard.data.table;

import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.split.SplitItems;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Dashes;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.data.table.column.ColumnProfile;
import io.trainyard.data.table.column.TableColumn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Describes each input by the rows of the training split only, so that nothing about validation and
 * test items is known in advance. Takes one pass, with Welford's algorithm for the deviation
 * (Technometrics 4(3), 1962).
 */
final class ImputationAndScaling {
  /** A wider table could become too wide for a network, so its columns get no further inputs. */
  private static final int MAX_COLUMNS_TO_EXTEND = 2000;

  /** The numbers of all columns together that are kept to find the medians. */
  private static final int SAMPLED_NUMBERS = 1_000_000;

  private final List<TableColumn> columns;
  private final double[] means;
  private final double[] squares;
  private final long[] counts;
  private final CategoryCounts[] words;
  private final double[][] samples;
  private final VaryingParts[] dates;
  private final CategoryValues categories;
  private final long sampleStep;
  private long rows;

  private ImputationAndScaling(List<TableColumn> columns, long trainingRows, long allRows) {
    int size = columns.size();
    int sampled = (int) Math.max(1, Math.min(trainingRows, SAMPLED_NUMBERS / Math.max(1, size)));
    this.columns = columns;
    this.means = new double[size];
    this.squares = new double[size];
    this.counts = new long[size];
    this.words = new CategoryCounts[size];
    this.samples = new double[size][];
    this.sampleStep = Math.max(1, (trainingRows + sampled - 1) / sampled);
    this.dates = new VaryingParts[size];
    for (int i = 0; i < size; i++) {
      NumericColumnFormat syntax = columns.get(i).syntax();
      if (syntax == null) {
        words[i] = new CategoryCounts(columns.get(i));
      } else {
        samples[i] = new double[sampled];
        dates[i] = new VaryingParts(syntax);
      }
    }
    long large =
        Arrays.stream(words).filter(counted -> counted != null && counted.isLarge()).count();
    long taken =
        Arrays.stream(words).mapToLong(counts -> counts == null ? 2 : counts.usualInputs()).sum();
    this.categories = CategoryValues.of(allRows, large, taken);
  }

  /**
   * @param examples the cells of a row as text
   * @param texts receives the texts of the training rows
   */
  static List<InputColumn> inputs(
      SplitItems split, List<TableColumn> columns, List<String> examples, StagedTexts texts)
      throws IOException {
    StagedItems items = split.training();
    SplitAssignment splits = split.splits();
    ImputationAndScaling statistics =
        new ImputationAndScaling(columns, splits.size(Split.TRAINING), items.items());
    StagedCells kept = new StagedCells(columns);
    ByteBuffer row = ByteBuffer.allocate(items.itemBytes());
    for (long index = 0; index < items.items(); index++) {
      if (splits.splitOf(index) == Split.TRAINING) {
        items.read(index, row.clear());
        statistics.add(row.flip(), kept.read(row.array()));
        texts.addTraining(row.array(), kept.bytes());
      }
    }
    return IntStream.range(0, columns.size())
        .mapToObj(i -> statistics.input(i, examples.get(i)))
        .toList();
  }

  private void add(ByteBuffer row, String[] cells) {
    boolean sampled = rows % sampleStep == 0;
    int place = (int) (rows / sampleStep);
    for (int i = 0; i < means.length; i++) {
      double value = row.getDouble();
      counts[i] += Double.isNaN(value) ? 0 : 1;
      if (words[i] != null) {
        if (!Double.isNaN(value)) {
          words[i].add((int) value, cells[i]);
        }
        continue;
      }
      if (sampled) {
        samples[i][place] = value;
      }
      if (!Double.isNaN(value)) {
        dates[i].add(value);
        double off = value - means[i];
        means[i] += off / counts[i];
        squares[i] += off * (value - means[i]);
      }
    }
    rows++;
  }

  private InputColumn input(int i, String example) {
    TableColumn column = columns.get(i);
    NumericColumnFormat syntax = column.syntax();
    if (syntax == null) {
      return words[i].input(categories, learnsFromGaps(i), example);
    }
    double deviation = counts[i] == 0 ? 0 : Math.sqrt(squares[i] / counts[i]);
    NumberInput input =
        new NumberInput(
            column.name(),
            syntax, // An export to ONNX knows only the fill.
            column.zeros() == ZeroCells.GAPS ? 0 : median(i),
            means[i],
            deviation > 0 ? deviation : 1,
            column.gapNumbers().stream().map(number -> ValueText.of(number, null)).toList(),
            withUnit(i, syntax, example),
            derived(i),
            null);
    // Most columns need no entry, so their datasets keep their ids and their format.
    return Dashes.zerosOf(input) == column.zeros() ? input : input.withZeros(column.zeros());
  }

  /** Predictions take the unit from the example, whose row can have a gap or one of many units. */
  private String withUnit(int i, NumericColumnFormat syntax, String example) {
    ColumnProfile profile = columns.get(i).profile();
    if (Unit.signOf(example).equals(profile.unit()) || !syntax.isNumber()) {
      return example;
    }
    char mark = syntax == NumericColumnFormat.DECIMAL_COMMA ? ',' : '.';
    String typical =
        (ValueText.of(median(i), null).replace('.', mark) + " " + profile.unit()).strip();
    return Double.isNaN(CellParser.of(syntax).parse(typical)) ? example : typical;
  }

  private boolean learnsFromGaps(int i) {
    return rows - counts[i] >= TableColumn.MIN_GAPS && columns.size() <= MAX_COLUMNS_TO_EXTEND;
  }

  private List<DerivedInput> derived(int i) {
    List<DerivedInput> derived = new ArrayList<>();
    if (learnsFromGaps(i)) {
      derived.add(DerivedInput.GAP);
    }
    if (columns.size() <= MAX_COLUMNS_TO_EXTEND) {
      derived.addAll(dates[i].parts());
    }
    return derived;
  }

  private double median(int i) {
    int taken = (int) Math.min(samples[i].length, (rows + sampleStep - 1) / sampleStep);
    double[] sorted =
        Arrays.stream(samples[i], 0, taken)
            .filter(value -> !Double.isNaN(value))
            .sorted()
            .toArray();
    int middle = sorted.length / 2;
    return sorted.length == 0
        ? means[i]
        : sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /** Finds the parts of the calendar in which the dates of a column differ. Not thread-safe. */
  private static final class VaryingParts {
    private final List<DerivedInput> all;
    private final List<DerivedInput> constant;
    private double first = Double.NaN;

    VaryingParts(NumericColumnFormat syntax) {
      this.all = DerivedValues.partsOf(syntax);
      this.constant = new ArrayList<>(all);
    }

    void add(double seconds) {
      if (Double.isNaN(first)) {
        first = seconds;
      } else if (!constant.isEmpty()) {
        constant.removeIf(
            part -> DerivedValues.of(part, seconds, false) != DerivedValues.of(part, first, false));
      }
    }

    List<DerivedInput> parts() {
      return all.stream().filter(part -> !constant.contains(part)).toList();
    }
  }
}
