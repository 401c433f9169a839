package io.trainyard.contract.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How well a model recognises one class of its dataset.
 *
 * @param name name of the class, or its number from 0 if the name is not known
 * @param items number of test items of this class
 * @param correct how many of them the model recognised
 * @param predicted how often the model predicted this class for any test item
 */
public record ClassAccuracy(String name, long items, long correct, long predicted) {

  /**
   * The classes of a run's dataset, in its order.
   *
   * @param names names of the classes; may be empty
   */
  public static List<ClassAccuracy> of(RunResult result, List<String> names) {
    List<List<Integer>> confusion = result.confusion();
    List<ClassAccuracy> classes = new ArrayList<>();
    for (int i = 0; i < confusion.size(); i++) {
      int number = i;
      classes.add(
          new ClassAccuracy(
              i < names.size() ? names.get(i) : Integer.toString(i),
              confusion.get(i).stream().mapToLong(Integer::longValue).sum(),
              confusion.get(i).get(i),
              confusion.stream().mapToLong(actual -> actual.get(number)).sum()));
    }
    return classes;
  }

  /**
   * The classes with the lowest accuracy, the lowest first. Leaves out those without test items.
   */
  public static List<ClassAccuracy> lowest(List<ClassAccuracy> classes, int limit) {
    return classes.stream()
        .filter(accuracy -> accuracy.items() > 0)
        .sorted(
            Comparator.comparingDouble(ClassAccuracy::accuracy)
                .thenComparing(Comparator.comparingLong(ClassAccuracy::items).reversed()))
        .limit(limit)
        .toList();
  }

  /**
   * The most frequent class, if the model is no better than always answering it; empty if the model
   * is better.
   */
  public static Optional<ClassAccuracy> baselineNotBeaten(List<ClassAccuracy> classes) {
    long correct = classes.stream().mapToLong(ClassAccuracy::correct).sum();
    return classes.stream()
        .max(Comparator.comparingLong(ClassAccuracy::items))
        .filter(largest -> largest.items() > 0 && correct <= largest.items());
  }

  /** Returns the fraction of this class's test items that the model recognised; 0 without any. */
  public double accuracy() {
    return items == 0 ? 0 : (double) correct / items;
  }

  /** Returns whether the model never predicts this class although the test set contains it. */
  public boolean isNeverPredicted() {
    return items > 0 && predicted == 0;
  }
}
