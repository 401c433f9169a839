package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How well a model finds the one class that is far rarer than the others. Accuracy hides that.
 *
 * @param recall the fraction of its items that are found
 * @param precision the fraction of the predictions of this class that are right; 0 without any
 * @param threshold the proposed one, at which these figures hold; null if they hold as the model
 *     answers now
 * @param classes the number of the model's classes; null from version 0.5.0 and older
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RareClass(
    String name,
    double recall,
    double precision,
    @Nullable Double threshold,
    @Nullable Integer classes) {
  public RareClass {
    Objects.requireNonNull(name);
  }

  /** Returns the recall and the precision of a model with these figures for the class. */
  public static RareClass of(ClassFigures figures) {
    return new RareClass(
        figures.name(),
        Objects.requireNonNullElse(figures.recall(), 0.0),
        Objects.requireNonNullElse(figures.precision(), 0.0),
        null,
        null);
  }

  public RareClass among(int classCount) {
    return new RareClass(name, recall, precision, threshold, classCount);
  }

  /**
   * Whether the model now finds fewer than half of the cases. Only then is a threshold proposed.
   */
  public boolean mostlyMissed() {
    return threshold != null || recall < 0.5;
  }
}
