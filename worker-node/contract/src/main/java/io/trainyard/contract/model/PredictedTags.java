package io.trainyard.contract.model;

import io.trainyard.contract.dataset.TagLabel;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tags that a model gives an item. The prediction's classes have the probability of every tag.
 *
 * @param given those that reach their thresholds, in the order of the dataset; may be empty
 * @param probability that exactly these are the item's tags, if tags were independent
 */
public record PredictedTags(List<String> given, double probability) {

  /**
   * With the name of a tag, the CSV column of its probability. These columns stand before {@code
   * prediction} and {@code probability}, which clients expect at the end.
   */
  public static final String COLUMN_PREFIX = "probability_";

  public PredictedTags {
    given = List.copyOf(given);
  }

  /** Returns a text such as "red|big"; empty without tags. */
  public String text() {
    return String.join(TagLabel.JOINER, given);
  }

  /** The probability of each tag in the order of the dataset, then {@link #cells()}. */
  public List<String> cells(List<ClassProbability> all) {
    return Stream.concat(inOrder(all).map(ClassProbability::shortText), cells().stream()).toList();
  }

  /** The names of those cells. */
  public static List<String> columns(Stream<String> tags) {
    return Stream.concat(tags.map(COLUMN_PREFIX::concat), Stream.of("prediction", "probability"))
        .toList();
  }

  public static Stream<ClassProbability> inOrder(List<ClassProbability> all) {
    return all.stream().sorted(Comparator.comparingInt(ClassProbability::index));
  }

  /** The cells of the columns {@code prediction} and {@code probability}. */
  public List<String> cells() {
    return List.of(text(), new ClassProbability(0, text(), probability).shortText());
  }
}
