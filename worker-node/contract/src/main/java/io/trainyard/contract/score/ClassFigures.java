package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.ClassAccuracy;
import org.jspecify.annotations.Nullable;

/**
 * How well a model finds one class or tag.
 *
 * @param items how many items have this class
 * @param correct how many of them got it
 * @param predicted how many items of any class got it
 * @param precision correct divided by predicted; null if the class is never predicted
 * @param recall correct divided by items; null without items
 * @param threshold for a tag: the lowest probability at which it is predicted
 * @param sureness for a tag that was given: its mean probability there. Well calibrated, that is
 *     near the precision
 * @param ap50 for objects: the average precision at an IoU of 0.5. The items are then objects
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ClassFigures(
    String name,
    long items,
    long correct,
    long predicted,
    @Nullable Double precision,
    @Nullable Double recall,
    @Nullable Double threshold,
    @Nullable Double sureness,
    @Nullable Double ap50) {

  public static ClassFigures of(ClassAccuracy counts) {
    return new ClassFigures(
        counts.name(),
        counts.items(),
        counts.correct(),
        counts.predicted(),
        counts.predicted() == 0 ? null : (double) counts.correct() / counts.predicted(),
        counts.items() == 0 ? null : counts.accuracy(),
        null,
        null,
        null);
  }

  public ClassFigures withAp50(double averagePrecision) {
    return new ClassFigures(
        name, items, correct, predicted, precision, recall, threshold, sureness, averagePrecision);
  }

  public ClassFigures ofTag(double from, @Nullable Double meanProbability) {
    return new ClassFigures(
        name, items, correct, predicted, precision, recall, from, meanProbability, null);
  }
}
