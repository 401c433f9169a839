package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.ClassAccuracy;
import org.jspecify.annotations.Nullable;

/**
 * How well a model finds one class.
 *
 * @param items how many items have this class
 * @param correct how many of them got it
 * @param predicted how many items of any class got it
 * @param precision correct of predicted; null if the class is never predicted
 * @param recall correct of items; null without items
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ClassFigures(
    String name,
    long items,
    long correct,
    long predicted,
    @Nullable Double precision,
    @Nullable Double recall) {

  public static ClassFigures of(ClassAccuracy counts) {
    return new ClassFigures(
        counts.name(),
        counts.items(),
        counts.correct(),
        counts.predicted(),
        counts.predicted() == 0 ? null : (double) counts.correct() / counts.predicted(),
        counts.items() == 0 ? null : counts.accuracy());
  }
}
