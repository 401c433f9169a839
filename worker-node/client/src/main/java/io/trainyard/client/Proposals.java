package io.trainyard.client;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.PredictedTags;
import java.util.Comparator;
import java.util.List;

/** Turns predictions into proposed labels, and orders them for a person who checks them. Pure. */
public final class Proposals {

  /** How many classes a prediction needs for {@link #doubt}. */
  public static final int TOP = 2;

  /** A stable sort keeps items with the same doubt, such as numbers, in their order. */
  public static final Comparator<ItemPrediction> MOST_DOUBTFUL_FIRST =
      Comparator.comparingDouble(Proposals::doubt).reversed();

  private Proposals() {}

  /**
   * From 0 to 1: how close the two most probable classes are, or how likely some tag is wrong. 0
   * for a number, whose range is no measure of what the item would teach, and for an error.
   */
  public static double doubt(ItemPrediction item) {
    PredictedTags tags = item.tags();
    if (tags != null) {
      return 1 - tags.probability();
    }
    List<ClassProbability> best = item.classes();
    if (best.isEmpty()) {
      return 0;
    }
    // With a threshold, the answer may be the less probable class.
    return 1
        - Math.abs(best.get(0).probability() - (best.size() > 1 ? best.get(1).probability() : 0));
  }

  /** The answer as the text of a label; empty for an error, and for an item without tags. */
  public static String label(ItemPrediction item) {
    PredictedTags tags = item.tags();
    PredictedNumber number = item.number();
    if (tags != null) {
      return tags.text();
    }
    if (number != null) {
      return number.cells().get(0);
    }
    return item.classes().isEmpty() ? "" : item.classes().get(0).label();
  }
}
