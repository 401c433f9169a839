package io.trainyard.data.table.leak;

import io.trainyard.data.split.Groups;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Predicts classes from the combination of values in columns that have few of them. */
final class CombinationFit implements DeterminingColumns.Fit {
  /** This many rows must share a combination on average, or it is pure by chance. */
  private static final int ROWS_OF_COMBINATION = 8;

  /** The fewest rows that must lie outside the largest class. */
  private static final int MIN_MINORITY_ROWS = 25;

  private final int[][] values;
  private final int[] classes;
  private final List<Integer> candidates;

  CombinationFit(RowSample sample) {
    this.values = Arrays.stream(sample.inputs()).map(Groups::ranks).toArray(int[][]::new);
    this.classes = Groups.ranks(sample.labels());
    int others = classes.length - Arrays.stream(Groups.sizes(classes)).max().orElse(0);
    this.candidates =
        IntStream.range(0, values.length)
            .filter(column -> others >= MIN_MINORITY_ROWS && areFew(values[column]))
            .boxed()
            .toList();
  }

  @Override
  public List<Integer> candidates() {
    return candidates;
  }

  @Override
  public double unexplained(List<Integer> columns) {
    int[] combinations = new int[classes.length];
    for (int column : columns) {
      combinations = crossed(combinations, values[column]);
    }
    return !columns.isEmpty() && areFew(combinations)
        ? impurity(combinations) / impurity(new int[classes.length])
        : 1;
  }

  /** Returns the Gini impurity: the probability that two rows of a group differ in class. */
  private double impurity(int[] groups) {
    int[] ofClass = crossed(groups, classes);
    int[] sizes = Groups.sizes(groups);
    int[] agreeing = Groups.sizes(ofClass);
    return IntStream.range(0, groups.length)
        .mapToDouble(row -> 1 - (double) agreeing[ofClass[row]] / sizes[groups[row]])
        .average()
        .orElse(0);
  }

  private static boolean areFew(int[] groups) {
    long count = Arrays.stream(Groups.sizes(groups)).filter(size -> size > 0).count();
    return count * ROWS_OF_COMBINATION <= groups.length;
  }

  private static int[] crossed(int[] some, int[] others) {
    return Groups.byKey(
        IntStream.range(0, some.length)
            .mapToLong(row -> (long) some[row] * some.length + others[row])
            .toArray());
  }
}
