package io.trainyard.engine.novelty;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Fits the {@link ColumnRanges} in one pass over the rows. It is not thread-safe. */
public final class ColumnRangesFitter {

  private static final float MIN_SLACK = 0.25f;
  private static final float MAX_SLACK = 10;

  /** The fraction of new rows from the same distribution that may be outside a range. */
  private static final double FALSE_POSITIVE_RATE = 0.02;

  /**
   * If more rows than this fraction would have a new category, a column's new categories are not
   * flagged.
   */
  private static final double MAX_NEW_CATEGORY_RATE = 0.01;

  private final List<InputColumn> inputs;
  private final List<Extreme> lows;
  private final List<Extreme> highs;
  private final long[] oneHotCounts;
  private long rows;

  public ColumnRangesFitter(List<InputColumn> inputs) {
    this.inputs = inputs;
    this.lows = inputs.stream().map(column -> new Extreme()).toList();
    this.highs = inputs.stream().map(column -> new Extreme()).toList();
    this.oneHotCounts = new long[ColumnRanges.size(inputs)];
  }

  /** Tracks the largest value with its row, and the second largest value. */
  private static final class Extreme {
    private float first = Float.NEGATIVE_INFINITY;
    private float second = Float.NEGATIVE_INFINITY;
    private long row;

    void add(float value, long valueRow) {
      second = Math.max(second, Math.min(first, value));
      if (value > first) {
        first = value;
        row = valueRow;
      }
    }
  }

  /** Adds a row as the features that a network receives. */
  public void add(float[] item) {
    float[] values = ColumnRanges.values(item, inputs);
    for (int column = 0; column < values.length; column++) {
      lows.get(column).add(-values[column], rows);
      highs.get(column).add(values[column], rows);
    }
    for (int offset = 0; offset < oneHotCounts.length; offset++) {
      oneHotCounts[offset] += item[offset] == 1 ? 1 : 0;
    }
    rows++;
  }

  /** Needs at least one row. */
  public ColumnRanges ranges() {
    float[] lowest = new float[lows.size()];
    float[] highest = new float[lows.size()];
    for (int column = 0, offset = 0; column < lowest.length; column++) {
      InputColumn input = inputs.get(column);
      boolean open =
          input instanceof CategoryInput category && expectsNewCategories(offset, category);
      lowest[column] = input instanceof CategoryInput ? (open ? 0 : 1) : -lows.get(column).first;
      highest[column] = highs.get(column).first;
      offset += input.size();
    }
    return new ColumnRanges(
        lowest, highest, slack(), RareCategories.anyIn(inputs) ? rareFeatures() : null);
  }

  /** Returns the positions in an item of the categories that too few rows have to be named. */
  public List<Integer> rareFeatures() {
    return RareCategories.among(inputs, oneHotCounts);
  }

  /**
   * Uses the Good-Turing estimate: new categories are as frequent as those that occurred once.
   * Categories without an input of their own count as new, and lists and codes with parts are
   * always expected to be new.
   */
  private boolean expectsNewCategories(int from, CategoryInput column) {
    int to = from + column.values().size();
    long repeated = Arrays.stream(oneHotCounts, from, to).filter(count -> count > 1).sum();
    return !column.parts().isEmpty() || rows - repeated > MAX_NEW_CATEGORY_RATE * rows;
  }

  /**
   * Checks each row against the ranges of all other rows, and returns the slack that only a few
   * exceed.
   */
  private float slack() {
    Map<Long, Float> excessByRow = new HashMap<>();
    for (int column = 0; column < lows.size(); column++) {
      if (inputs.get(column) instanceof NumberInput) {
        addExcess(lows.get(column), highs.get(column), excessByRow);
        addExcess(highs.get(column), lows.get(column), excessByRow);
      }
    }
    float needed =
        excessByRow.values().stream()
            .sorted(Comparator.reverseOrder())
            .skip((long) (FALSE_POSITIVE_RATE * rows))
            .findFirst()
            .orElse(0f);
    return Math.max(MIN_SLACK, Math.min(MAX_SLACK, needed));
  }

  private static void addExcess(Extreme end, Extreme opposite, Map<Long, Float> excessByRow) {
    float width = ColumnRanges.width(-opposite.first, end.second);
    excessByRow.merge(end.row, (end.first - end.second) / width, Math::max);
  }
}
