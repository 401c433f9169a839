package io.trainyard.engine.targets;

import io.trainyard.contract.score.ClassFigures;
import java.util.List;

/** How good always guessing the same answer is. A verdict states it beside the model's score. */
public final class NaiveBaseline {
  private NaiveBaseline() {}

  /** The accuracy of always answering with the majority class. */
  static double accuracy(List<ClassFigures> classes, int items) {
    return (double) classes.stream().mapToLong(ClassFigures::items).max().orElseThrow() / items;
  }

  /** The error of always answering with the median of the training labels. */
  static double error(double median, double actual) {
    return Math.abs(median - actual);
  }

  /** The best micro F1 of giving all items the same tags. */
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
