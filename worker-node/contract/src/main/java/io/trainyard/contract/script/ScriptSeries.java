package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The curves of a script, each thinned by itself.
 *
 * @param sequence they contain the batches up to this one
 * @param loss the name of the training loss, if one is recognised
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptSeries(
    long sequence, List<Curve> curves, @Nullable String loss, @Nullable String validationLoss) {
  /**
   * One metric in the order in which it was logged. If it is too long, it has the first and the
   * last value, and the lowest and the highest of each group of neighbours.
   *
   * @param means for each value, the mean of those that were logged around it, for smoothing
   * @param count how many values were logged
   * @param last the last of them
   */
  public record Curve(
      String name,
      List<Long> steps,
      List<Double> values,
      List<Double> means,
      long count,
      double last) {}

  public Optional<Curve> curve(@Nullable String name) {
    return curves.stream().filter(curve -> curve.name().equals(name)).findFirst();
  }
}
