package io.trainyard.contract.score;

import java.util.Arrays;
import java.util.List;

/**
 * A cell of the confusion matrix of an assessment. Empty cells are left out.
 *
 * @param actual the number of the class, from 0, like {@code predicted}
 * @param examples the first of its items, as positions only
 */
public record ConfusionCell(
    int actual, int predicted, int count, List<AssessedItem.Place> examples) {
  /** With more classes, an assessment has no cells: nobody could read their matrix. */
  public static final int MAX_CLASSES = 100;

  public ConfusionCell {
    examples = List.copyOf(examples);
  }

  /** The counts as [actual class][predicted class]. */
  static List<List<Integer>> matrix(List<ConfusionCell> cells, int classes) {
    int[][] counts = new int[classes][classes];
    cells.forEach(cell -> counts[cell.actual][cell.predicted] = cell.count);
    return Arrays.stream(counts).map(row -> Arrays.stream(row).boxed().toList()).toList();
  }

  boolean fits(int classes) {
    return classes <= MAX_CLASSES
        && Math.min(actual, predicted) >= 0
        && Math.max(actual, predicted) < classes;
  }
}
