package io.trainyard.data.table.leak;

import io.trainyard.data.split.Groups;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a few columns that determine the label together, such as the parts of a total. Stepwise
 * selection: it adds the most helpful column until nothing is left to explain, and then drops the
 * needless ones.
 */
final class DeterminingColumns {
  private static final int MAX_COLUMNS = 4;

  /** The fraction of the label's variance or Gini impurity that rounding can leave. */
  private static final double NOTHING = 1e-5;

  /** With fewer rows, some of many columns could fit by chance. */
  private static final int MIN_ROWS = 50;

  private DeterminingColumns() {}

  private interface Fit {
    List<Integer> candidates();

    /** Returns the fraction of the label's spread that remains, from 0 (determined) to 1. */
    double unexplained(List<Integer> columns);
  }

  /** Returns the positions of such columns among the inputs, in order, or none. */
  static List<Integer> find(RowSample sample, boolean number) {
    if (sample.rows() < MIN_ROWS) {
      return List.of();
    }
    Fit fit = number ? new LinearFit(sample) : new CombinationFit(sample);
    List<Integer> chosen = new ArrayList<>();
    while (fit.unexplained(chosen) > NOTHING) {
      Optional<Integer> next = mostHelpful(fit, chosen);
      if (next.isEmpty() || chosen.size() == MAX_COLUMNS) {
        return List.of();
      }
      chosen.add(next.get());
    }
    for (Integer column : List.copyOf(chosen)) {
      if (fit.unexplained(chosen.stream().filter(c -> !c.equals(column)).toList()) <= NOTHING) {
        chosen.remove(/* element */ column);
      }
    }
    return chosen.stream().sorted().toList();
  }

  private static Optional<Integer> mostHelpful(Fit fit, List<Integer> chosen) {
    record Tried(int column, double unexplained) {}
    return fit.candidates().stream()
        .filter(column -> !chosen.contains(column))
        .map(c ->
            new Tried(c, fit.unexplained(Stream.concat(chosen.stream(), Stream.of(c)).toList())))
        .min(Comparator.comparingDouble(Tried::unexplained))
        .map(Tried::column);
  }

  /** Fits a label that is a number by least squares, with Gram-Schmidt orthogonalisation. */
  private record LinearFit(RowSample sample) implements Fit {
    /** A column that keeps less than this fraction of its squares only repeats the earlier ones. */
    private static final double MIN_NEW_SHARE = 1e-12;

    private static final double MIN_FILLED = 0.9;

    @Override
    public List<Integer> candidates() {
      return IntStream.range(0, sample.inputs().length)
          .filter(column -> rowsWithAll(List.of(column)).length >= MIN_FILLED * sample.rows())
          .boxed()
          .toList();
    }

    @Override
    public double unexplained(List<Integer> columns) {
      int[] rows = rowsWithAll(columns);
      List<double[]> basis = new ArrayList<>();
      for (int column : columns) {
        double[] values = centred(sample.inputs()[column], rows);
        if (remove(basis, values) > MIN_NEW_SHARE) {
          basis.add(values);
        }
      }
      double share = remove(basis, centred(sample.labels(), rows));
      return Double.isNaN(share) ? 1 : share;
    }

    /** Subtracts what the basis explains, and returns the fraction of the squares that remains. */
    private static double remove(List<double[]> basis, double[] values) {
      double before = dot(values, values);
      for (double[] direction : basis) {
        double weight = dot(values, direction) / dot(direction, direction);
        Arrays.setAll(values, row -> values[row] - weight * direction[row]);
      }
      return dot(values, values) / before;
    }

    private int[] rowsWithAll(List<Integer> columns) {
      IntStream rows = IntStream.range(0, sample.rows());
      for (int column : columns) {
        rows = rows.filter(row -> Double.isFinite(sample.inputs()[column][row]));
      }
      return rows.toArray();
    }

    private static double[] centred(double[] values, int[] rows) {
      double mean = Arrays.stream(rows).mapToDouble(row -> values[row]).average().orElse(0);
      return Arrays.stream(rows).mapToDouble(row -> values[row] - mean).toArray();
    }

    private static double dot(double[] one, double[] other) {
      double sum = 0;
      for (int row = 0; row < one.length; row++) {
        sum += one[row] * other[row];
      }
      return sum;
    }
  }

  /** Predicts classes from the combination of values in columns that have few of them. */
  private static final class CombinationFit implements Fit {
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
}
