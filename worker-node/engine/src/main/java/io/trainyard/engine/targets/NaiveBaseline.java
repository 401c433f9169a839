package io.trainyard.engine.targets;

import io.trainyard.contract.score.ClassFigures;
import java.util.List;

/**
 * The scores of a baseline that predicts the same for every item. A verdict states them beside the
 * model's score.
 */
public final class NaiveBaseline {
  private NaiveBaseline() {}

  /** Returns the accuracy of always predicting the majority class. */
  static double accuracy(List<ClassFigures> classes, int items) {
    return (double) classes.stream().mapToLong(ClassFigures::items).max().orElseThrow() / items;
  }

  /** Returns the absolute error of predicting the median of the training labels. */
  static double error(double median, double actual) {
    return Math.abs(median - actual);
  }

  /** Returns the best micro F1 that predicting the same tags for all items can reach. */
  public static double f1(List<ClassFigures> tags, int items) {
    long[] counts = tags.stream().mapToLong(ClassFigures::items).sorted().toArray();
    double actual = (double) tags.stream().mapToLong(ClassFigures::items).sum();
    double best = 0;
    double truePositives = 0;
    for (int predictedTags = 1; predictedTags <= counts.length; predictedTags++) {
      truePositives += (double) counts[counts.length - predictedTags];
      best = Math.max(best, 2 * truePositives / ((double) predictedTags * items + actual));
    }
    return best;
  }
}
