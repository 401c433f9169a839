package io.trainyard.engine.novelty;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.model.UnfamiliarCell;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The ranges that the columns of a table had in the training, as a network receives them. A
 * categorical column has the value 1 for a known category and 0 for any other. Model files store
 * this record under these names.
 *
 * @param lowest the minimum of each column; for a categorical column, 0 means that new categories
 *     are expected
 * @param highest the maximum of each column
 * @param slack how far a number may be outside its range, as a multiple of the range's width
 * @param rareFeatures the positions in an item of the categories that fewer than three rows had;
 *     null without categories, and in the models of 0.7.0 and earlier
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@SuppressWarnings("ArrayRecordComponent") // It can be large, and is never compared.
public record ColumnRanges(
    float[] lowest, float[] highest, float slack, @Nullable List<Integer> rareFeatures) {

  private static final int MAX_NAMED_CELLS = 3;

  /** A float has seven significant digits, and standardising loses one. */
  private static final int SIGNIFICANT_DIGITS = 6;

  private static final double SECONDS_PER_DAY = 24 * 60 * 60;

  public ColumnRanges {
    NoveltyDetector.require(lowest != null && highest != null && lowest.length == highest.length);
    NoveltyDetector.require(
        NoveltyDetector.allFinite(lowest) && NoveltyDetector.allFinite(highest));
    NoveltyDetector.require(slack >= 0 && Float.isFinite(slack));
  }

  /** Returns at least one standard deviation, so that a constant column also has a width. */
  static float width(float lowest, float highest) {
    return Math.max(1, highest - lowest);
  }

  /** Returns the value of each column in an item. */
  static float[] values(float[] item, List<InputColumn> inputs) {
    float[] values = new float[inputs.size()];
    int offset = 0;
    for (int column = 0; column < values.length; column++) {
      InputColumn input = inputs.get(column);
      for (int i = 0; i < checkedFeatures(input); i++) {
        values[column] += item[offset + i];
      }
      offset += input.size();
    }
    return values;
  }

  /** Returns how many of a column's first features are checked. Derived features are not. */
  static int checkedFeatures(InputColumn input) {
    return input instanceof CategoryInput category ? category.values().size() : 1;
  }

  /** Returns how many features of an item these columns fill. */
  public static int size(List<InputColumn> inputs) {
    return inputs.stream().mapToInt(InputColumn::size).sum();
  }

  boolean fits(List<InputColumn> inputs, ItemShape input) {
    return lowest.length > 0 && lowest.length == inputs.size() && size(inputs) <= input.size();
  }

  List<UnfamiliarCell> outside(float[] item, List<InputColumn> inputs) {
    float[] values = values(item, inputs);
    return IntStream.range(0, values.length)
        .filter(i -> isOutside(i, inputs.get(i), values[i]))
        .limit(MAX_NAMED_CELLS)
        .mapToObj(i -> cell(i, inputs.get(i), values[i]))
        .toList();
  }

  private boolean isOutside(int column, InputColumn input, float value) {
    return input instanceof NumberInput
        ? value < floor(column) || value > ceiling(column)
        : value < lowest[column];
  }

  private float floor(int column) {
    return lowest[column] - slack * width(lowest[column], highest[column]);
  }

  private float ceiling(int column) {
    return highest[column] + slack * width(lowest[column], highest[column]);
  }

  private UnfamiliarCell cell(int column, InputColumn input, float value) {
    return input instanceof NumberInput number
        ? new UnfamiliarCell(
            input.name(),
            text(number, value),
            text(number, lowest[column]),
            text(number, highest[column]))
        : UnfamiliarCell.ofWord(input.name());
  }

  /** Formats a value without the digits that come only from rounding to a float. */
  private static String text(NumberInput column, float standardised) {
    double scale = column.deviation() * Math.max(1, Math.abs(standardised));
    double value = standardised * column.deviation() + column.mean();
    if (!(scale > 0) || !Double.isFinite(value + scale)) {
      return Double.toString(value);
    }
    double rounded =
        BigDecimal.valueOf(value)
            .setScale(SIGNIFICANT_DIGITS - (int) Math.ceil(Math.log10(scale)), RoundingMode.HALF_UP)
            .doubleValue();
    return switch (column.syntax()) {
      case DECIMAL_POINT, DECIMAL_COMMA, YES_NO, TIME -> ValueText.of(rounded, column.syntax());
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST ->
          ValueText.of(date(value, column), column.syntax());
    };
  }

  /** Rounds to whole days, unless all dates lie close together. */
  private static double date(double seconds, NumberInput column) {
    double step = column.deviation() > SECONDS_PER_DAY ? SECONDS_PER_DAY : 1;
    return Math.rint(seconds / step) * step;
  }

  String addTo(OnnxGraph graph, String items, List<InputColumn> inputs) {
    int size = size(inputs);
    float[] floors = new float[size];
    float[] ceilings = new float[size];
    float[] closedColumnMask = new float[size];
    int closedColumns = 0;
    for (int column = 0, offset = 0; column < lowest.length; column++) {
      InputColumn input = inputs.get(column);
      boolean number = input instanceof NumberInput;
      boolean closed = !number && lowest[column] > 0;
      closedColumns += closed ? 1 : 0;
      Arrays.fill(floors, offset, offset + input.size(), -Float.MAX_VALUE);
      Arrays.fill(ceilings, offset, offset + input.size(), Float.MAX_VALUE);
      Arrays.fill(closedColumnMask, offset, offset + checkedFeatures(input), closed ? 1 : 0);
      if (number) {
        floors[offset] = floor(column);
        ceilings[offset] = ceiling(column);
      }
      offset += input.size();
    }
    String cells = graph.columns(items, LongStream.range(0, size).toArray());
    String outOfRange =
        graph.apply(
            "Or",
            graph.apply("Less", cells, graph.row(floors)),
            graph.apply("Greater", cells, graph.row(ceilings)));
    String knownWords = graph.rowSums(graph.apply("Mul", cells, graph.row(closedColumnMask)));
    return graph.apply(
        "Or",
        graph.apply(
            "Greater", graph.rowSums(graph.cast(outOfRange, TensorType.FLOAT)), graph.scalar(0)),
        graph.apply("Less", knownWords, graph.scalar(closedColumns)));
  }
}
