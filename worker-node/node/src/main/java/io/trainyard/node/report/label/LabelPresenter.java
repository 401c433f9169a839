package io.trainyard.node.report.label;

import io.trainyard.contract.internal.text.FigureColumn;
import io.trainyard.contract.telemetry.Metric;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Words the report for one kind of label. Templates call these methods by name. */
public interface LabelPresenter {
  /** The name of the score at the start of a caption. */
  String score();

  /** Completes "How much … if the values of a column are shuffled". */
  String worsening();

  default String scoreAxis() {
    return score() + " (%)";
  }

  /** The validation score in the unit of {@link #scoreAxis}; null if it was not measured. */
  default @Nullable Double scoreAfter(Metric.Epoch epoch) {
    Double share = epoch.validationAccuracy();
    return share == null ? null : 100 * share;
  }

  /** How much the score suffers without a column, and without the most important one. */
  default String importance(double loss, double largest) {
    return String.format(Locale.ROOT, "%.1f points", 100 * loss);
  }

  /** Whether the verdict has a bar for guessing. */
  default boolean showsBaseline() {
    return true;
  }

  /** The heading of the names in the table of {@link #figures}. */
  default String heading() {
    return "Class";
  }

  /** The columns for each class, the first of which counts it. */
  default List<FigureColumn> figures() {
    return List.of(FigureColumn.ITEMS, FigureColumn.PRECISION, FigureColumn.RECALL);
  }

  /** Explains the figures after precision and recall; null if there are none. */
  default @Nullable String figuresNote() {
    return null;
  }
}
