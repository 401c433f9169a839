package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.TimeStep;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Measures the scales of a forecast's examples, on the values before the cutoff alone. */
final class ForecastScaling {
  private ForecastScaling() {}

  static ForecastPreparation.Scaling of(
      List<Series> all, ForecastSource source, TimeStep step, long cutoff) {
    List<Series> pasts =
        all.stream()
            .map(series -> series.before(Math.min(cutoff, series.end()), source, 0))
            .filter(Series::hasValue)
            .toList();
    int longest = pasts.stream().mapToInt(Series::length).max().orElse(0);
    List<Feature> inputs =
        IntStream.range(0, source.inputs().size())
            .mapToObj(input -> scale(source.inputs().get(input).column(), pasts, input))
            .toList();
    PastFeatures features =
        new PastFeatures(source, step, 1, new ForecastPreparation.Scaling(0, 1, longest, inputs));
    List<PastFeatures.Level> levels =
        pasts.stream().map(series -> features.past(series).level()).toList();
    // Smaller than the largest label, so that the labels of examples stay within its limit.
    double most = NumberLabel.MAX_VALUE / (2 * PastFeatures.MAX_SPREADS);
    double level = levels.stream().mapToDouble(PastFeatures.Level::level).average().orElse(0);
    double spread = levels.stream().mapToDouble(PastFeatures.Level::spread).average().orElse(1);
    return new ForecastPreparation.Scaling(
        Math.max(-most, Math.min(most, level)), Math.min(most, spread), longest, inputs);
  }

  private static Feature scale(String name, List<Series> pasts, int input) {
    Supplier<DoubleStream> numbers =
        () ->
            pasts.stream()
                .flatMapToDouble(
                    series ->
                        LongStream.range(series.first(), series.end())
                            .mapToDouble(time -> series.inputAt(input, time)))
                .filter(Double::isFinite);
    double mean = numbers.get().average().orElse(0);
    double variance =
        numbers.get().map(number -> (number - mean) * (number - mean)).average().orElse(0);
    return new Feature(name, mean, variance > 0 ? Math.sqrt(variance) : 1);
  }

  /**
   * The label of the examples, whose targets have about the size 1 that training expects.
   *
   * @param size the root mean square of their values relative to their own series
   */
  static NumberLabel label(ForecastPreparation.Scaling scaling, double size) {
    double lowest = scaling.level() - PastFeatures.MAX_SPREADS * scaling.spread();
    double highest = scaling.level() + PastFeatures.MAX_SPREADS * scaling.spread();
    return new NumberLabel(
        scaling.level(),
        new NumberLabel.Levels(lowest, highest, scaling.level(), scaling.spread()),
        new NumberLabel.Targets(
            lowest, highest, null, scaling.level(), scaling.spread() * Math.max(1, size)));
  }
}
