package io.trainyard.contract.telemetry;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The named curves of a run, each thinned by itself. A script names its own; those of a training
 * are named after the fields of its metrics.
 *
 * @param sequence they contain the metrics up to this one
 * @param loss the name of the training loss, if one is recognised
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunSeries(
    long sequence, List<Curve> curves, @Nullable String loss, @Nullable String validationLoss) {
  public static final String LOSS = "loss";
  public static final String VALIDATION_LOSS = "validationLoss";
  public static final String VALIDATION_ACCURACY = "validationAccuracy";
  public static final String VALIDATION_ERROR = "validationError";
  public static final String SPEED = "imagesPerSecond";

  /**
   * One metric in the order in which it was logged. If it is too long, it has the first and the
   * last value, and the lowest and the highest of each group of neighbours.
   *
   * @param means for each value, the mean of those that were logged around it, for smoothing
   * @param count how many values a script has logged; for a training, how many its curve was chosen
   *     from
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
