package io.trainyard.contract.score;

import io.trainyard.contract.dataset.LabelKind;
import java.util.Comparator;
import java.util.Locale;

/** What a {@link Score} measures, and in which direction it improves. */
public enum ScoreMetric {
  /** The fraction of items whose class a model recognises. */
  ACCURACY(Comparator.reverseOrder(), true),
  /** The mean of what the training minimises. */
  LOSS(Comparator.naturalOrder(), false),

  /** The mean absolute error of a predicted number, in the unit of the label. */
  ERROR(Comparator.naturalOrder(), false),
  /** The micro F1 of tags. Records store it in the fields for that; see {@link Score#as}. */
  F1(Comparator.reverseOrder(), true),
  /** The mean average precision of boxes at an IoU of 0.5. Records store it like {@link #F1}. */
  MAP50(Comparator.reverseOrder(), true);

  @SuppressWarnings("ImmutableEnumChecker") // Both comparators have no state.
  private final Comparator<Double> bestFirst;

  private final boolean share;

  ScoreMetric(Comparator<Double> bestFirst, boolean share) {
    this.bestFirst = Comparator.comparing((Double value) -> value.isNaN()).thenComparing(bestFirst);
    this.share = share;
  }

  /** The metric by which models with this label are judged. */
  public static ScoreMetric forLabel(LabelKind label) {
    return switch (label) {
      case CLASSES -> ACCURACY;
      case NUMBER -> ERROR;
      case TAGS -> F1;
      case BOXES -> MAP50;
    };
  }

  public Score of(double value) {
    return new Score(this, value);
  }

  /** Orders values of this metric; NaN is the worst. */
  public Comparator<Double> bestFirst() {
    return bestFirst;
  }

  /** Returns whether the values are shares from 0 to 1. Other values have no upper limit. */
  public boolean isShare() {
    return share;
  }

  /** The name in English sentences, and the key of its texts in other languages. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
