package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.forecast.SeriesScore;
import io.trainyard.contract.internal.chart.ForecastSketch;
import io.trainyard.contract.internal.text.SeriesSentences;
import io.trainyard.contract.score.Assessment;
import io.trainyard.node.report.Plot.Ink;
import io.trainyard.node.report.Plot.Point;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The forecast and the backtests of each series, of which the reader chooses one. */
record ForecastSection(List<Series> series, List<Row> rows, String per) {
  private static final int WIDTH = 820;
  private static final int TICKS = 7;

  record Series(String name, String figures, Plot forecast, @Nullable Plot backtests) {}

  record Row(String name, List<String> cells) {}

  static @Nullable ForecastSection of(ReportContent content) {
    String label = Words.printable(content.numberName());
    Assessment all = content.assessment();
    ForecastSpan span = all.estimate() == null ? null : all.estimate().span();
    List<Series> series =
        all.forecasts().stream()
            .map(chart -> series(chart, figures(chart, all, span), label))
            .toList();
    List<Row> rows =
        all.series().stream()
            .map(SeriesSentences.PLAIN::cells)
            .map(cells -> new Row(cells.get(0), cells.subList(1, cells.size())))
            .toList();
    String per = span == null ? "" : SeriesSentences.PLAIN.per(span.unit(), 1, null);
    return series.isEmpty() ? null : new ForecastSection(series, rows, per);
  }

  private static String figures(ForecastChart chart, Assessment all, @Nullable ForecastSpan span) {
    SeriesSentences words = SeriesSentences.PLAIN;
    for (SeriesScore series : all.series()) {
      if (span != null && series.name().equals(chart.name())) {
        return words.total(series, span).map(total -> total + " ").orElse("")
            + words.error(series, span);
      }
    }
    return "";
  }

  boolean hasRows() {
    return rows.size() > 1;
  }

  boolean hasChoice() {
    return series.size() > 1;
  }

  boolean mayBeShortened() {
    return series.size() >= ForecastChart.MAX_SERIES;
  }

  private static Series series(ForecastChart chart, String figures, String label) {
    return new Series(
        chart.name(),
        figures,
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
