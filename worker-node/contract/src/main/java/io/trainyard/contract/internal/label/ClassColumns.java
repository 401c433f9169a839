package io.trainyard.contract.internal.label;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.PredictedTags;
import java.util.List;

/**
 * The last columns of saved answers of two classes: the probability of each. Unlike that of the
 * answer, they sort rows by risk.
 */
public final class ClassColumns {
  private ClassColumns() {}

  /** Returns the names for a prediction that was asked for at least its three best classes. */
  public static List<String> names(List<ClassProbability> ranked) {
    return new OneClass(PredictedTags.inOrder(ranked).map(ClassProbability::label).toList())
        .probabilityColumns();
  }

  /** Takes one or both classes of a prediction, or none for an item without an answer. */
  public static List<String> cells(List<ClassProbability> ranked) {
    if (ranked.isEmpty()) {
      return List.of("", "");
    }
    ClassProbability first = ranked.get(0);
    ClassProbability other = new ClassProbability(1 - first.index(), "", 1 - first.probability());
    return PredictedTags.inOrder(List.of(first, other)).map(ClassProbability::shortText).toList();
  }

  /** Removes these columns from a header that has the columns of remarks. */
  public static List<String> before(List<String> header) {
    return header.getLast().startsWith(PredictedTags.COLUMN_PREFIX)
        ? header.subList(0, header.size() - 2)
        : header;
  }
}
