package io.trainyard.contract.telemetry;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptLimits;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks for one metric of several runs.
 *
 * @param x {@link #STEP}, {@link #TIME}, or {@link #METRIC} followed by the name of a metric
 * @param from in units of x; null for no limit
 * @param points the most points of each run
 */
public record SeriesQuery(
    List<String> runIds,
    String name,
    String x,
    @Nullable Double from,
    @Nullable Double to,
    int points) {
  public static final String STEP = "step";

  /** Seconds since the first value of the run, without the pauses between its attempts. */
  public static final String TIME = "time";

  public static final String METRIC = "metric:";
  public static final int MAX_RUNS = 50;
  public static final int MIN_POINTS = 10;
  public static final int MAX_POINTS = 10_000;

  /** Throws INVALID_REQUEST for a query that cannot be answered. */
  public SeriesQuery {
    runIds = List.copyOf(runIds);
    require(!runIds.isEmpty() && runIds.size() <= MAX_RUNS, "run", "given 1 to 50 times");
    require(ScriptLimits.isName(name), "name", "the name of a metric");
    boolean isMetric = x.startsWith(METRIC) && ScriptLimits.isName(x.substring(METRIC.length()));
    require(isMetric || x.equals(STEP) || x.equals(TIME), "x", "step, time or metric:NAME");
    require(from == null || !from.isNaN(), "from", "a number");
    require(to == null || !to.isNaN(), "to", "a number");
    require(from == null || to == null || from <= to, "to", "at least as large as from");
    require(points >= MIN_POINTS && points <= MAX_POINTS, "points", "from 10 to 10000");
  }

  /** The name of the metric that is the x axis, if one is. */
  public Optional<String> xMetric() {
    return x.startsWith(METRIC) ? Optional.of(x.substring(METRIC.length())) : Optional.empty();
  }

  public double least() {
    return from == null ? Double.NEGATIVE_INFINITY : from;
  }

  public double most() {
    return to == null ? Double.POSITIVE_INFINITY : to;
  }

  public boolean overlaps(double lowest, double highest) {
    return highest >= least() && lowest <= most();
  }

  private static void require(boolean holds, String field, String allowed) {
    if (!holds) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, field, field + " must be " + allowed + ".");
    }
  }
}
