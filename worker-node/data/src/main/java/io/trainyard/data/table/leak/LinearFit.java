package io.trainyard.data.table.leak;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Fits a label that is a number by least squares, with Gram-Schmidt orthogonalisation. */
record LinearFit(RowSample sample) implements DeterminingColumns.Fit {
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
