package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.heuristics.Shares;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Tells which series ended long before the others. Their forecast would be one of the past.
 *
 * @param end the end of the series that continue
 * @param late from how many steps on a series is not forecast from its own end
 * @param zeros whether a time without a row is 0
 */
public record EndedSeries(long end, int late, boolean zeros) {
  /** Any product can sell nothing for this many steps without having ended. */
  private static final int PAUSE = 28;

  /** Returns the series that get a forecast. For a model of 0.3.0, these are all. */
  public static List<Series> current(List<Series> all, ForecastPreparation model) {
    SeriesReading reading = model.source().reading();
    return reading == null ? all : of(all, model.step(), reading, model.horizon()).current(all);
  }

  List<Series> current(List<Series> all) {
    return all.stream().filter(series -> !hasEnded(series)).toList();
  }

  /** If hardly any series end together, each has a period of its own, and none has ended. */
  static EndedSeries of(List<Series> all, TimeStep step, SeriesReading reading, int horizon) {
    long[] ends = all.stream().mapToLong(Series::end).sorted().toArray();
    boolean zeros = reading.missing() == Missing.ZERO;
    long end = ends[zeros ? ends.length - 1 : ends.length * 4 / 5];
    int late = Math.max(3, Math.min(horizon, Horizons.usual(step, Integer.MAX_VALUE)));
    long together = LongStream.of(ends).filter(other -> Math.abs(other - end) < late).count();
    boolean commonEnd = zeros || Shares.reaches(together, ends.length, 20);
    return new EndedSeries(end, commonEnd ? late : Integer.MAX_VALUE, zeros);
  }

  boolean hasEnded(Series series) {
    int longest = 0;
    int pause = 0;
    for (float value : series.values()) {
      pause = Float.isNaN(value) || (zeros && value == 0) ? pause + 1 : 0;
      longest = Math.max(longest, pause);
    }
    long silent = end - series.end();
    boolean beyondOwnPauses = silent >= 3L * longest;
    return silent >= late && beyondOwnPauses && (!zeros || silent >= PAUSE);
  }

  /** A series that only pauses goes on to the end of the others. */
  long endOf(Series series) {
    return (zeros || end - series.end() >= late) && !hasEnded(series) ? end : series.end();
  }
}
