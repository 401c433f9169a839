package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.internal.text.FigureColumn;
import io.trainyard.contract.telemetry.Metric;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The words of the report that depend on the kind of label. Templates call these methods by name.
 *
 * @param score the name of the score at the start of a caption
 * @param worsening completes "How much … if the values of a column are shuffled"
 * @param heading the heading of the names in the table of {@link #figures}
 * @param figuresNote explains the figures after precision and recall; null if there are none
 */
record LabelWords(
    LabelKind kind, String score, String worsening, String heading, @Nullable String figuresNote) {
  private static final String TAG_FIGURES =
      "Confidence: the mean probability of these predictions, which should be near the precision."
          + " Threshold: the lowest probability at which the tag is predicted.";
  private static final String BOX_FIGURES =
      "AP50: the average precision over all thresholds."
          + " A box is right if its IoU with an object of its class is at least 0.5.";

  static LabelWords of(LabelKind kind) {
    return switch (kind) {
      case CLASSES -> new LabelWords(kind, "Accuracy", "the accuracy falls", "Class", null);
      case NUMBER -> new LabelWords(kind, "Error", "the error grows", "Class", null);
      case TAGS -> new LabelWords(kind, "F1", "the F1 falls", "Tag", TAG_FIGURES);
      case BOXES -> new LabelWords(kind, "mAP50", "the mAP50 falls", "Class", BOX_FIGURES);
    };
  }

  String scoreAxis() {
    return kind.hasClasses() ? score + " (%)" : "Mean absolute error";
  }

  /** The validation score in the unit of {@link #scoreAxis}; null if it was not measured. */
  @Nullable Double scoreAfter(Metric.Epoch epoch) {
    if (!kind.hasClasses()) {
      return epoch.validationError();
    }
    Double share = epoch.validationAccuracy();
    return share == null ? null : 100 * share;
  }

  /** How much the score suffers without a column, and without the most important one. */
  String importance(double loss, double largest) {
    if (kind.hasClasses()) {
      return String.format(Locale.ROOT, "%.1f points", 100 * loss);
    }
    // Digits after the third one of the largest value would be noise.
    double unit = largest > 0 ? Math.pow(10, Math.floor(Math.log10(largest)) - 2) : 1;
    return Words.amount(Math.rint(loss / unit) * unit);
  }

  /** Whether the verdict has a bar for guessing, which finds no objects. */
  boolean showsBaseline() {
    return !kind.hasBoxes();
  }

  List<FigureColumn> figures() {
    return FigureColumn.of(kind);
  }
}
