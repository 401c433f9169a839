package io.trainyard.desktop.chart;

import io.trainyard.contract.telemetry.SeriesValues;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Drawing;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One run's curve as the master has selected its points, in the units of its axis. Immutable. */
public final class LoadedCurve implements CurveData {
  /** Smoothing would only distort a metric that is logged rarely, such as once an epoch. */
  private static final int MIN_SMOOTHED = 100;

  private final SeriesValues whole;
  private final double[] x;
  private final double[] values;
  private final double[] means;
  private final boolean exact;
  private final boolean ascending;

  /**
   * @param detail more points of a part of the curve; null for none. The whole curve stays around
   *     them, so that the smoothing at their ends does not depend on the zoom.
   */
  public LoadedCurve(SeriesValues whole, @Nullable SeriesValues detail) {
    this.whole = whole;
    this.ascending =
        IntStream.range(1, whole.x().length).allMatch(i -> whole.x()[i - 1] <= whole.x()[i]);
    SeriesValues part = detail == null || detail.x().length == 0 ? whole : detail;
    this.x = joined(part, SeriesValues::x);
    this.values = joined(part, SeriesValues::values);
    this.means = joined(part, SeriesValues::means);
    this.exact = part.exact();
  }

  private double[] joined(SeriesValues part, Function<SeriesValues, double[]> column) {
    double[] inner = column.apply(part);
    if (!ascending || inner.length == 0) {
      return inner;
    }
    double[] outer = column.apply(whole);
    int before = (int) Arrays.stream(whole.x()).filter(at -> at < part.x()[0]).count();
    int after =
        (int) Arrays.stream(whole.x()).filter(at -> at > part.x()[inner.length - 1]).count();
    double[] all = Arrays.copyOf(outer, before + inner.length + after);
    System.arraycopy(inner, 0, all, before, inner.length);
    System.arraycopy(outer, outer.length - after, all, before + inner.length, after);
    return all;
  }

  /** Whether it has every logged value of the range that was loaded last. */
  public boolean isExact() {
    return exact;
  }

  public boolean isDense() {
    return whole.count() >= MIN_SMOOTHED;
  }

  /** False if x is a metric that rises and falls. Such curves have no mean. */
  public boolean isAscending() {
    return ascending;
  }

  @Override
  public @Nullable AxisRange extent(Axis axis, long originMillis) {
    boolean any = x.length > 0 && Double.isFinite(whole.maxX() - whole.minX());
    return any ? new AxisRange(whole.minX(), whole.maxX()) : null;
  }

  /** A thinned part answers with its mean, because its points are its extremes. */
  @Override
  public double valueAt(Axis axis, long originMillis, double at) {
    int nearest = 0;
    for (int i = 1; i < x.length; i++) {
      nearest = Math.abs(x[i] - at) <= Math.abs(x[nearest] - at) ? i : nearest;
    }
    return means[nearest];
  }

  @Override
  public ChartLine raw(Drawing drawing) {
    return reduce(values, drawing);
  }

  @Override
  public ChartLine smoothed(Drawing drawing) {
    return reduce(smooth(drawing), drawing);
  }

  /** Smoothing counts steps. On other axes, the number of values before a point stands for them. */
  private double[] smooth(Drawing drawing) {
    if (!isDense() || drawing.smoothing() == 0) {
      return means;
    }
    double[] steps = new double[x.length];
    Arrays.setAll(
        steps,
        i ->
            switch (drawing.axis()) {
              case ITERATION -> x[i];
              case TIME -> x[i] / whole.maxX() * whole.count();
              case METRIC -> (double) i / x.length * (exact ? x.length : whole.count());
            });
    return new Smoothing().smooth(steps, means, x.length, drawing.smoothing(), 0);
  }

  private ChartLine reduce(double[] y, Drawing drawing) {
    Downsampling points = new Downsampling(x, y, x.length, drawing.logarithmic());
    return ascending ? points.reduce(drawing.range(), drawing.columns()) : points.copy(0, x.length);
  }

  /**
   * The mean of ascending curves, with a band from the lowest to the highest. It exists only where
   * all of them do, because the mean would jump where one of them ends.
   */
  public record Group(List<LoadedCurve> members) implements CurveData {
    @Override
    public @Nullable AxisRange extent(Axis axis, long originMillis) {
      double[] grid = grid();
      return grid.length == 0 ? null : new AxisRange(grid[0], grid[grid.length - 1]);
    }

    /** The places of the member that has the most within the common range. */
    private double[] grid() {
      double from = members.stream().mapToDouble(it -> it.x[0]).max().orElseThrow();
      double to = members.stream().mapToDouble(it -> it.x[it.x.length - 1]).min().orElseThrow();
      return members.stream()
          .map(it -> Arrays.stream(it.x).filter(at -> at >= from && at <= to).toArray())
          .max(Comparator.comparingInt(places -> places.length))
          .orElseThrow();
    }

    @Override
    public double valueAt(Axis axis, long originMillis, double at) {
      return members.stream().mapToDouble(it -> it.valueAt(axis, 0, at)).average().orElseThrow();
    }

    /** Empty behind a smoothed mean, where the band shows the spread. */
    @Override
    public ChartLine raw(Drawing drawing) {
      return drawing.smoothing() > 0 && members.stream().anyMatch(LoadedCurve::isDense)
          ? ChartLine.EMPTY
          : smoothed(drawing);
    }

    @Override
    public ChartLine smoothed(Drawing drawing) {
      return line(drawing, DoubleSummaryStatistics::getAverage);
    }

    @Override
    public ChartLine band(Drawing drawing) {
      ChartLine low = line(drawing, DoubleSummaryStatistics::getMin);
      ChartLine high = line(drawing, DoubleSummaryStatistics::getMax);
      int size = low.size() + high.size();
      double[] xs = Arrays.copyOf(low.x(), size);
      double[] ys = Arrays.copyOf(low.y(), size);
      for (int i = 0; i < high.size(); i++) {
        xs[size - 1 - i] = high.x()[i];
        ys[size - 1 - i] = high.y()[i];
      }
      return new ChartLine(xs, ys, size);
    }

    private ChartLine line(Drawing drawing, ToDoubleFunction<DoubleSummaryStatistics> figure) {
      double[] grid = grid();
      DoubleSummaryStatistics[] spread = new DoubleSummaryStatistics[grid.length];
      Arrays.setAll(spread, i -> new DoubleSummaryStatistics());
      for (LoadedCurve member : members) {
        double[] smooth = member.smooth(drawing);
        for (int i = 0; i < grid.length; i++) {
          spread[i].accept(Smoothing.at(smooth, member.x, member.x.length, grid[i]));
        }
      }
      double[] y = Arrays.stream(spread).mapToDouble(figure).toArray();
      return new Downsampling(grid, y, y.length, drawing.logarithmic())
          .reduce(drawing.range(), drawing.columns());
    }
  }
}
