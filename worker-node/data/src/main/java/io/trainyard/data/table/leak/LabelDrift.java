package io.trainyard.data.table.leak;

import io.trainyard.data.split.Groups;
import java.util.Arrays;

/** Tests whether the latest quarter of the rows has other labels than the earlier rows. */
final class LabelDrift {
  private static final int QUARTERS = 4;
  private static final double MIN_STANDARD_ERRORS = 6;

  /** The mean square contingency of a small effect (Cohen, 1988). */
  private static final double SMALL_EFFECT = 0.01;

  private LabelDrift() {}

  /** Pearson's chi-squared test, of the classes or of the quartiles of a number. */
  static boolean isIn(RowSample sample, double[] times, boolean number) {
    int rows = sample.rows();
    int[] labels = Groups.ranks(sample.labels());
    int[] moments =
        Groups.ranks(Arrays.stream(sample.items()).mapToDouble(i -> times[i]).toArray());
    int[] all = new int[rows];
    int[] late = new int[rows];
    for (int row = 0; row < rows; row++) {
      int label = number ? labels[row] * QUARTERS / rows : labels[row];
      all[label]++;
      late[label] += moments[row] * QUARTERS / rows == QUARTERS - 1 ? 1 : 0;
    }
    double share = (double) Arrays.stream(late).sum() / rows;
    double chiSquared = 0;
    for (int label = 0; label < rows; label++) {
      double variance = all[label] * share * (1 - share);
      chiSquared += variance > 0 ? Math.pow(late[label] - all[label] * share, 2) / variance : 0;
    }
    long freedom = Arrays.stream(all).filter(count -> count > 0).count() - 1;
    return chiSquared - freedom
        > Math.max(MIN_STANDARD_ERRORS * Math.sqrt(2.0 * freedom), SMALL_EFFECT * rows);
  }
}
