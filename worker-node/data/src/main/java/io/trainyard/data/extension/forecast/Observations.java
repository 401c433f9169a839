package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.LastRows;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of a table of series as numbers. */
final class Observations {
  /**
   * The cells take 96 MB. Besides its inputs, a row has four: its series, its value, and two for
   * its time.
   */
  static final long MAX_CELLS = 24_000_000;

  static final int MAX_SERIES = 20_000;

  /** This many rows are enough to detect the time step. */
  private static final int ROWS_FOR_STEP = 300_000;

  /** Larger times, also plain numbers, are mistakes: the year 10,000 begins there. */
  static final double LATEST = 2.5e11;

  private final Map<List<String>, Integer> ids = new LinkedHashMap<>();

  /** For each spelling of an id, the one that names its series. */
  private final Map<List<String>, List<String>> spellings = new HashMap<>();

  private final double[] times;
  private final int[] series;
  private final float[] values;
  private final float[][] inputs;
  private int rows;
  private long skipped;
  private boolean joined;

  /**
   * Where the cells of a row are, and how they are read.
   *
   * @param inputs a column of -1 is missing
   */
  record Layout(ToDoubleFunction<Row> time, List<Integer> ids, Cell label, List<Cell> inputs) {}

  record Cell(int column, CellParser parser) {
    /** The label of rows that are counted. */
    static final Cell ONE = new Cell(0, text -> 1);

    double of(Row row) {
      return column < 0 ? Double.NaN : parser.parse(row.cell(column));
    }

    float floatOf(Row row) {
      double number = of(row);
      return Math.abs(number) <= NumberLabel.MAX_VALUE ? (float) number : Float.NaN;
    }
  }

  private Observations(int capacity, int inputCount) {
    times = new double[capacity];
    series = new int[capacity];
    values = new float[capacity];
    inputs = new float[inputCount][capacity];
  }

  /**
   * Throws INVALID_DATASET if the table is too large.
   *
   * @param known the ids of a model's series, which keep their spellings
   */
  static Observations read(ProfiledTable table, Layout layout, List<List<String>> known)
      throws IOException {
    long capacity = table.profiles().get(0).cells();
    long mostRows = MAX_CELLS / (4 + layout.inputs().size());
    if (capacity > mostRows) {
      throw DatasetErrors.invalidFile(ReasonCode.FORECAST_TOO_LARGE, mostRows, MAX_SERIES);
    }
    Observations all = new Observations((int) capacity, layout.inputs().size());
    known.forEach(id -> all.spellings.put(id, id));
    known.forEach(all::firstSpelling);
    DataRows.Source rows = table.rowsAnd((line, cells) -> all.skipped++);
    rows.forEach(row -> {
      all.add(row, layout);
      if (all.ids.size() > MAX_SERIES) {
        throw DatasetErrors.invalidFile(ReasonCode.FORECAST_TOO_LARGE, mostRows, MAX_SERIES);
      }
    });
    return all;
  }

  private void add(Row row, Layout layout) {
    double time = layout.time().applyAsDouble(row);
    if (!(Math.abs(time) < LATEST)) {
      skipped++;
      return;
    }
    List<String> id = layout.ids().stream().map(i -> row.cell(i).toString().strip()).toList();
    times[rows] = time;
    List<String> named = spellings.containsKey(id) ? spellings.get(id) : firstSpelling(id);
    series[rows] = ids.computeIfAbsent(named, _ -> ids.size());
    values[rows] = layout.label().floatOf(row);
    for (int i = 0; i < inputs.length; i++) {
      inputs[i][rows] = layout.inputs().get(i).floatOf(row);
    }
    rows++;
  }

  /** Ids that look the same are one series. */
  private List<String> firstSpelling(List<String> id) {
    List<String> first =
        spellings.computeIfAbsent(id.stream().map(WordIndex::name).toList(), _ -> id);
    spellings.putIfAbsent(id, first);
    return first;
  }

  /** See {@link LastRows#numbers}. */
  String pack(int[] wanted) {
    ByteBuffer bytes = ByteBuffer.allocate(wanted.length * (4 + inputs.length) * Float.BYTES);
    for (int row : wanted) {
      bytes.putInt(series[row]).putDouble(times[row]).putFloat(values[row]);
      Stream.of(inputs).forEach(input -> bytes.putFloat(input[row]));
    }
    return Base64.getEncoder().encodeToString(bytes.array());
  }

  static Observations unpack(LastRows stored, int inputs) {
    ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(stored.numbers()));
    Observations all = new Observations(bytes.remaining() / Float.BYTES / (4 + inputs), inputs);
    stored.ids().forEach(id -> all.ids.put(id, all.ids.size()));
    for (; all.rows < all.times.length; all.rows++) {
      all.series[all.rows] = bytes.getInt();
      all.times[all.rows] = bytes.getDouble();
      all.values[all.rows] = bytes.getFloat();
      Stream.of(all.inputs).forEach(input -> input[all.rows] = bytes.getFloat());
    }
    return all;
  }

  /** Returns older rows of the same series, followed by these rows. */
  Observations after(Observations older) {
    Observations all = new Observations(older.rows + rows, inputs.length);
    all.ids.putAll(ids);
    all.skipped = skipped;
    all.joined = true;
    for (Observations part : List.of(older, this)) {
      List<List<String>> names = part.ids();
      for (int row = 0; row < part.rows; row++) {
        all.set(all.rows, part, row);
        all.series[all.rows++] = Objects.requireNonNull(ids.get(names.get(part.series[row])));
      }
    }
    return all;
  }

  void keep(IntPredicate wanted) {
    int kept = 0;
    for (int row = 0; row < rows; row++) {
      if (wanted.test(row)) {
        set(kept++, this, row);
      }
    }
    rows = kept;
    forgetEmptySeries();
  }

  private void forgetEmptySeries() {
    List<List<String>> before = ids();
    ids.clear();
    for (int row = 0; row < rows; row++) {
      series[row] = ids.computeIfAbsent(before.get(series[row]), _ -> ids.size());
    }
  }

  void reverse() {
    Observations spare = new Observations(1, inputs.length);
    for (int row = 0; row < rows / 2; row++) {
      spare.set(0, this, row);
      set(row, this, rows - 1 - row);
      set(rows - 1 - row, spare, 0);
    }
  }

  private void set(int row, Observations source, int from) {
    times[row] = source.times[from];
    series[row] = source.series[from];
    values[row] = source.values[from];
    for (int i = 0; i < inputs.length; i++) {
      inputs[i][row] = source.inputs[i][from];
    }
  }

  /** Returns whether they begin with a model's stored rows, so that their first period is whole. */
  boolean joined() {
    return joined;
  }

  int rows() {
    return rows;
  }

  /** Rows without a readable time, or with another number of cells. */
  long skipped() {
    return skipped;
  }

  List<List<String>> ids() {
    return List.copyOf(ids.keySet());
  }

  double time(int row) {
    return times[row];
  }

  IntStream withValues() {
    return IntStream.range(0, rows).filter(row -> !Float.isNaN(values[row]));
  }

  DoubleStream valueTimes() {
    return withValues().mapToDouble(this::time);
  }

  int series(int row) {
    return series[row];
  }

  float value(int row) {
    return values[row];
  }

  float input(int input, int row) {
    return inputs[input][row];
  }

  int inputs() {
    return inputs.length;
  }

  /** Returns the distinct times of each series, rising; with many rows, of the first few only. */
  List<double[]> timesOfSeries() {
    long wanted = Math.max(1, (long) ids.size() * ROWS_FOR_STEP / rows);
    List<DoubleStream.Builder> found =
        Stream.generate(DoubleStream::builder).limit(Math.min(wanted, ids.size())).toList();
    for (int row = 0; row < rows; row++) {
      if (series[row] < found.size()) {
        found.get(series[row]).add(times[row]);
      }
    }
    return found.stream().map(builder -> builder.build().sorted().distinct().toArray()).toList();
  }
}
