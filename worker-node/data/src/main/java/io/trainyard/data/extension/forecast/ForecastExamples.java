package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ForecastPreparation.Scaling;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesHistory;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.DatasetErrors;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What the network of a forecast trains on: the past of a series at some origin, with one later
 * value as the label, both without special days. Only test examples have values from the cutoff on.
 * Thread-safe.
 */
final class ForecastExamples implements IndexedItems {
  private static final int MIN_EXAMPLES = 6000;
  private static final int MAX_EXAMPLES = 60_000;

  /** One in this many blocks of time validates; single values are too like their neighbours. */
  private static final int VALIDATION_BLOCK = 6;

  private final PastFeatures features;
  private final long cutoff;
  private final ItemShape shape;
  private final List<Example> examples = new ArrayList<>();

  private record Example(Series series, long origin, int ahead) {
    long time() {
      return origin + ahead;
    }
  }

  private ForecastExamples(PastFeatures features, long cutoff) {
    this.features = features;
    this.cutoff = cutoff;
    this.shape = ItemShape.of(features.size());
  }

  /** Throws INVALID_DATASET if either side of the cutoff has too few examples. */
  static ForecastExamples of(
      List<Series> read, ForecastSource source, TimeStep step, int horizon, long cutoff) {
    SpecialDays.checkHolidays(source, step);
    List<Series> all =
        read.stream()
            .map(series ->
                SpecialDays.of(series.before(cutoff, source, horizon), source, step)
                    .removedFrom(series))
            .toList();
    ForecastExamples examples =
        new ForecastExamples(
            new PastFeatures(source, step, horizon, scaling(all, source, step, cutoff)), cutoff);
    long values = all.stream().mapToLong(Series::length).sum();
    double wanted = Math.min(MAX_EXAMPLES, Math.max(MIN_EXAMPLES, 4 * values));
    SplittableRandom random = new SplittableRandom(0);
    all.forEach(series -> examples.draw(series, Math.min(horizon, wanted / values), random));
    SplitAssignment splits = examples.splits();
    if (splits.size(Split.TRAINING) < 2 || splits.size(Split.TEST) == 0) {
      throw DatasetErrors.invalidFile(ReasonCode.FORECAST_TOO_SPARSE);
    }
    return examples;
  }

  private void draw(Series series, double perValue, SplittableRandom random) {
    for (long time = series.first() + 1; time < series.end(); time++) {
      int count = (int) (perValue + random.nextDouble());
      int start = random.nextInt(features.horizon());
      for (int i = 0; i < count && !Float.isNaN(series.valueAt(time)); i++) {
        int ahead = (start + i * features.horizon() / count) % features.horizon();
        if (hasRecentValue(series, time - ahead)) {
          examples.add(new Example(series, time - ahead, ahead));
        }
      }
    }
  }

  private boolean hasRecentValue(Series series, long origin) {
    long earliest = Math.max(series.first(), origin - features.context());
    for (long time = origin - 1; time >= earliest; time--) {
      if (!Float.isNaN(series.valueAt(time))) {
        return true;
      }
    }
    return false;
  }

  SplitAssignment splits() {
    int block = Math.max(1, Math.min(features.horizon(), features.scaling().longest() / 30));
    return SplitAssignment.of(
        examples.size(),
        index -> {
          long before = cutoff - 1 - examples.get(index).time();
          boolean validates = before / block % VALIDATION_BLOCK == 1;
          return before < 0 ? Split.TEST : validates ? Split.VALIDATION : Split.TRAINING;
        });
  }

  ForecastPreparation preparation(List<SeriesHistory> history) {
    return new ForecastPreparation(
        features.source(),
        features.step(),
        features.horizon(),
        cutoff,
        features.scaling(),
        numberLabel(features.scaling(), relativeSize()),
        history,
        null);
  }

  private double relativeSize() {
    int stride = 1 + examples.size() / MIN_EXAMPLES;
    return Math.sqrt(
        IntStream.iterate(0, i -> i < examples.size(), i -> i + stride)
            .mapToObj(examples::get)
            .filter(example -> example.time() < cutoff)
            .mapToDouble(this::relative)
            .map(relative -> relative * relative)
            .average()
            .orElse(1));
  }

  private double relative(Example example) {
    return past(example).level().relative(example.series().valueAt(example.time()));
  }

  @Override
  public long items() {
    return examples.size();
  }

  @Override
  public ItemShape itemShape() {
    return shape;
  }

  @Override
  public NumberFormat format() {
    return NumberFormat.FLOAT;
  }

  @Override
  public int classes() {
    return 1;
  }

  @Override
  public void read(long index, ByteBuffer into) {
    Example example = examples.get((int) index);
    for (float feature : past(example).features(example.ahead())) {
      into.putFloat(feature);
    }
  }

  @Override
  public int label(long index) {
    return 0;
  }

  @Override
  public LabelCodec labelCodec() {
    return new LabelCodec.Floats(1);
  }

  @Override
  public double[] labelValues(long index) {
    double relative = relative(examples.get((int) index));
    return new double[] {features.scaling().level() + features.scaling().spread() * relative};
  }

  private PastFeatures.Past past(Example example) {
    return features.past(
        example
            .series()
            .before(example.origin(), features.source(), features.horizon(), features.context()));
  }

  /** Measures the scales of the examples, on the values before the cutoff alone. */
  private static Scaling scaling(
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
    PastFeatures features = new PastFeatures(source, step, 1, new Scaling(0, 1, longest, inputs));
    List<PastFeatures.Level> levels =
        pasts.stream().map(series -> features.past(series).level()).toList();
    // Smaller than the largest label, so that the labels of examples stay within its limit.
    double most = NumberLabel.MAX_VALUE / (2 * PastFeatures.MAX_SPREADS);
    double level = levels.stream().mapToDouble(PastFeatures.Level::level).average().orElse(0);
    double spread = levels.stream().mapToDouble(PastFeatures.Level::spread).average().orElse(1);
    return new Scaling(
        Math.max(-most, Math.min(most, level)), Math.min(most, spread), longest, inputs);
  }

  private static Feature scale(String name, List<Series> pasts, int input) {
    Supplier<DoubleStream> numbers =
        () ->
            pasts.stream()
                .flatMapToDouble(series ->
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
  private static NumberLabel numberLabel(Scaling scaling, double size) {
    double lowest = scaling.level() - PastFeatures.MAX_SPREADS * scaling.spread();
    double highest = scaling.level() + PastFeatures.MAX_SPREADS * scaling.spread();
    return new NumberLabel(
        scaling.level(),
        new NumberLabel.Levels(lowest, highest, scaling.level(), scaling.spread()),
        new NumberLabel.Targets(
            lowest, highest, null, scaling.level(), scaling.spread() * Math.max(1, size)));
  }
}
