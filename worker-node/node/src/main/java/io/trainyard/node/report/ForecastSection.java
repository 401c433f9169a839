package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.internal.chart.ForecastSketch;
import io.trainyard.node.report.Plot.Ink;
import io.trainyard.node.report.Plot.Point;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The forecast and the backtests of each series, of which the reader chooses one. */
record ForecastSection(List<Series> series) {
  private static final int WIDTH = 820;
  private static final int TICKS = 7;

  record Series(String name, Plot forecast, @Nullable Plot backtests) {}

  static @Nullable ForecastSection of(ReportContent content) {
    String label = Words.printable(content.numberName());
    List<Series> series =
        content.assessment().forecasts().stream().map(chart -> series(chart, label)).toList();
    return series.isEmpty() ? null : new ForecastSection(series);
  }

  boolean hasChoice() {
    return series.size() > 1;
  }

  boolean mayBeShortened() {
    return series.size() >= ForecastChart.MAX_SERIES;
  }

  private static Series series(ForecastChart chart, String label) {
    return new Series(
        chart.name(),
        plot("Forecast of " + chart.name(), label, ForecastSketch.ofForecast(chart)),
        chart.backtests().isEmpty()
            ? null
            : plot("Backtests against what happened", label, ForecastSketch.ofBacktests(chart)));
  }

  private static Plot plot(String caption, String label, ForecastSketch sketch) {
    Axis times = new Axis("", sketch.left(), sketch.width(), 1);
    Plot plot = new Plot(caption, times, Axis.around(label, sketch.values(), 0), WIDTH);
    sketch.ticks(TICKS).forEach(time -> plot.tick(time, sketch.label(time)));
    sketch.ranges().forEach(outline -> plot.area(points(outline)));
    sketch.history().forEach(line -> plot.line("what happened", Ink.PAST, points(line)));
    sketch.predictions().forEach(line -> plot.line("forecast", Ink.FIRST, points(line)));
    return plot;
  }

  private static List<Point> points(List<ForecastSketch.Point> line) {
    return line.stream().map(point -> new Point(point.time(), point.value())).toList();
  }
}
