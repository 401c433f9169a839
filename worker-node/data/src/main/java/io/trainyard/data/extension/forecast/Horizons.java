package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.TimeStep;
import java.util.List;
import java.util.Map;

/** Chooses how far a forecast goes, and how much of the past is kept for its backtests. */
final class Horizons {
  /** Fewer values are not enough for both training and testing. */
  static final int MIN_VALUES = 8;

  private static final int OTHERWISE = 10;
  private static final Map<String, Integer> USUAL =
      Map.of(
          "minute",
          60,
          "hour",
          24,
          "day",
          14,
          "workingDay",
          10,
          "week",
          8,
          "month",
          12,
          "quarter",
          4,
          "year",
          3);

  /** One series needs more backtests than many for the same certainty. */
  private static final int BACKTESTS_OF_FEW = 8;

  private static final int BACKTESTS_OF_MANY = 3;
  private static final int FEW_SERIES = 10;
  private static final int MIN_TESTED_VALUES = 48;

  private Horizons() {}

  /** Two weeks of days, a year of months, a day of shorter steps; at most a third of the values. */
  static int usual(TimeStep step, long values) {
    int season = step.season(200);
    int usual = USUAL.getOrDefault(step.word(), season > 1 ? season : OTHERWISE);
    return (int) Math.max(1, Math.min(usual, values / 3));
  }

  /**
   * See {@link ForecastPreparation#cutoff}. Backtests take a fifth, or a third of a short history.
   *
   * @param stored how many steps of a series the model keeps; backtests have no others, and need
   *     half of them as their past
   */
  static long cutoff(List<Series> all, int horizon, int stored) {
    long[] ends =
        all.stream()
            .filter(series -> series.length() >= MIN_VALUES)
            .mapToLong(Series::end)
            .sorted()
            .toArray();
    long end = ends[ends.length / 2];
    long steps = all.stream().mapToLong(series -> end - series.first()).max().orElseThrow();
    long tested = Math.min(wantedSteps(all.size(), horizon), sparedSteps(steps, horizon));
    long testableWithPast = Math.max(horizon, stored / 2);
    return end - Math.min(tested, testableWithPast);
  }

  /** Returns enough steps for a reliable verdict, also with a short horizon. */
  private static long wantedSteps(int series, int horizon) {
    long backtests = series <= FEW_SERIES ? BACKTESTS_OF_FEW : BACKTESTS_OF_MANY;
    return Math.max(backtests * horizon, MIN_TESTED_VALUES / series);
  }

  /** Returns what training can spare: a fifth of the history, or up to a third for a horizon. */
  private static long sparedSteps(long history, int horizon) {
    long forOneBacktest = Math.min(horizon, history / 3);
    return Math.max(history / 5, forOneBacktest);
  }
}
