package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.TimeStep;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The inputs of the network for one step ahead: the recent past relative to the level and spread of
 * its own series, so that one network serves all series, and the calendar and inputs of that step.
 */
public record PastFeatures(
    ForecastSource source, TimeStep step, int horizon, ForecastPreparation.Scaling scaling) {
  /** Values are cut off at this many spreads from the level. */
  static final double MAX_SPREADS = 8;

  private static final int RECENT = 8;
  private static final int CYCLES = 3;

  public static PastFeatures of(ForecastPreparation model) {
    return new PastFeatures(model.source(), model.step(), model.horizon(), model.scaling());
  }

  /** Where a series is just now, and how far it usually moves. */
  public record Level(double level, double spread) {
    double relative(double value) {
      return Math.max(-MAX_SPREADS, Math.min(MAX_SPREADS, (value - level) / spread));
    }

    public double value(double relative) {
      return level + spread * relative;
    }
  }

  /** How many values of the past the features need. */
  public int context() {
    int longest = seasons().stream().reduce(1, Math::max);
    return Math.min(Series.CONTEXT, Math.max(8 * RECENT, (CYCLES + 1) * longest));
  }

  public int size() {
    List<float[]> inputs = Collections.nCopies(source.inputs().size(), new float[0]);
    return new Past(new Series(List.of(), 0, new float[1], inputs)).features(0).length;
  }

  /** Returns the seasons that the examples have gone through more than once. */
  private List<Integer> seasons() {
    return step.seasons().stream().filter(length -> 1.3 * length <= scaling.longest()).toList();
  }

  /** Takes what {@link Series#before} gives. */
  public Past past(Series before) {
    return new Past(before);
  }

  public final class Past {
    private final Series series;
    private final double[] values;
    private final int window;
    private final Level level;

    private Past(Series series) {
      int season = step.season(scaling.longest());
      double[] all = series.filled(season);
      this.series = series;
      this.values = Arrays.copyOfRange(all, Math.max(0, all.length - context()), all.length);
      this.window = season == 1 ? RECENT / 2 : season;
      double mean = mean(values.length, window);
      double spread =
          Arrays.stream(values, Math.max(0, values.length - 8 * window), values.length)
              .map(value -> Math.abs(value - mean))
              .average()
              .orElseThrow();
      // The first few values of a series say little about its spread.
      double unknown = Math.abs(mean) * (1e-6 + 0.5 / values.length / values.length);
      this.level = new Level(mean, Math.max(spread, unknown + 1e-20));
    }

    public Level level() {
      return level;
    }

    /** Returns the features for the step that lies {@code ahead} after the first unknown one. */
    public float[] features(int ahead) {
      DoubleStream.Builder all = DoubleStream.builder();
      all.add(2.0 * ahead / horizon - 1).add(1.0 / (1 + ahead));
      all.add(Math.max(-MAX_SPREADS, Math.min(MAX_SPREADS, level.level() / level.spread())) / 4);
      IntStream.rangeClosed(1, RECENT).forEach(back -> all.add(relative(values.length - back)));
      IntStream.of(2, 4, 8).forEach(n -> all.add(level.relative(mean(values.length, n * window))));
      seasons().forEach(season -> addSeason(season, ahead, all));
      IntStream.range(0, source.inputs().size()).forEach(input -> addInput(input, ahead, all));
      double[] numbers = all.build().toArray();
      float[] features = new float[numbers.length];
      for (int i = 0; i < features.length; i++) {
        features[i] = (float) numbers[i];
      }
      return features;
    }

    private void addSeason(int season, int ahead, DoubleStream.Builder all) {
      int latest = values.length + ahead % season - season;
      for (int cycle = 0; cycle < CYCLES; cycle++) {
        int origin = values.length - (cycle + 1 + ahead / season) * season;
        int then = latest - cycle * season;
        all.add(relative(then));
        // How the series moved from the same origin to the same step in an earlier season.
        all.add(origin < 1 ? 0 : relative(origin + ahead) - level.relative(mean(origin, window)));
      }
      double angle = 2 * Math.PI * Math.floorMod(series.end() + ahead, season) / season;
      for (int harmonic = 1; harmonic <= 3; harmonic++) {
        all.add(StrictMath.sin(harmonic * angle)).add(StrictMath.cos(harmonic * angle));
      }
    }

    private void addInput(int input, int ahead, DoubleStream.Builder all) {
      double recent =
          LongStream.range(series.end() - window, series.end())
              .mapToDouble(time -> series.inputAt(input, time))
              .filter(Double::isFinite)
              .average()
              .orElse(scaling.inputs().get(input).mean());
      boolean known = source.inputs().get(input).known();
      double now = series.inputAt(input, known ? series.end() + ahead : series.end() - 1);
      double given = standardised(input, Double.isNaN(now) ? recent : now);
      all.add(given).add(given - standardised(input, recent));
    }

    private double standardised(int input, double value) {
      return Math.max(
          -MAX_SPREADS, Math.min(MAX_SPREADS, scaling.inputs().get(input).standardised(value)));
    }

    private double relative(int position) {
      return position < 0 ? 0 : level.relative(values[position]);
    }

    private double mean(int end, int count) {
      return Arrays.stream(values, Math.max(0, end - count), end).average().orElseThrow();
    }
  }
}
