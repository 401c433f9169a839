package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.network.Histogram;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.ChartSeries;
import io.trainyard.desktop.chart.HistogramPlot;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.chart.ValueAxisRange;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.text.Translations;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The figures of one layer over time, and the histograms of its weights. */
final class LayerCharts extends GridPane implements AutoCloseable {
  private static final int MEASURED = 0;
  private static final int MEAN = 1;
  private static final int USUAL = 2;

  private final Translations texts;
  private final SharedChartSettings settings = new SharedChartSettings();
  private final Map<LayerFigure, LiveChart> charts = new EnumMap<>(LayerFigure.class);
  private final HistogramPlot weights;
  private final Label noWeights;

  LayerCharts(PageContext context) {
    this.texts = context.texts();
    this.weights = new HistogramPlot(texts, context.activeTheme());
    this.noWeights = LabelFactory.placeholder(texts.get("network.without"));
    settings.logarithmic().set(true);
    settings.smoothing().set(0);
    ChartFactory factory = new ChartFactory(context, settings);
    for (LayerFigure figure : LayerFigure.values()) {
      LiveChart chart = factory.chart(config(figure));
      int place = charts.size();
      charts.put(figure, chart);
      add(
          titled(figure.title(texts), texts.of("network.trend.", figure), chart),
          place % 3,
          place / 3);
    }
    weights.setAccessibleText(texts.get("network.weights"));
    add(
        titled(
            texts.get("network.weights"),
            texts.get("network.weights.help"),
            new StackPane(weights, noWeights)),
        1,
        1,
        2,
        1);
    setHgap(14);
    setVgap(8);
  }

  private LiveChart.Config config(LayerFigure figure) {
    return new LiveChart.Config(
        figure.title(texts),
        "",
        texts.get("network.without"),
        figure == LayerFigure.DEAD ? ValueAxisRange.SHARE : ValueAxisRange.FROM_ZERO,
        value -> figure.format(texts, value),
        figure == LayerFigure.GRADIENT || figure == LayerFigure.UPDATE);
  }

  /** Parts with the same preferred size share the room evenly. */
  private static Node titled(String title, String help, Region chart) {
    chart.setMinSize(0, 0);
    VBox.setVgrow(chart, Priority.ALWAYS);
    VBox part =
        new VBox(
            2, LabelFactory.of(title, "card-title"), LabelFactory.wrapped(help, "caption"), chart);
    part.setMinSize(0, 0);
    part.setPrefSize(100, 100);
    setHgrow(part, Priority.ALWAYS);
    setVgrow(part, Priority.ALWAYS);
    return part;
  }

  void show(LayerGroup layer, List<NetworkSample> samples, AxisRange usual) {
    charts.forEach((figure, chart) -> chart.setSeries(series(layer, figure, samples, usual)));
    SortedMap<Long, Histogram> histograms = over(layer, samples, LayerStatistics::weights);
    weights.show(histograms);
    noWeights.setVisible(histograms.isEmpty());
  }

  private List<ChartSeries> series(
      LayerGroup layer, LayerFigure figure, List<NetworkSample> samples, AxisRange usual) {
    SortedMap<Long, Double> values = over(layer, samples, figure::of);
    ChartSeries measured = curve(figure.title(texts), MEASURED, values);
    return switch (figure) {
      case GRADIENT, DEAD -> List.of(measured);
      case SPREAD ->
          List.of(
              measured,
              curve(
                  texts.get("network.mean"),
                  MEAN,
                  over(layer, samples, LayerStatistics::activationMean)));
      case UPDATE ->
          List.of(
              measured,
              level("network.usual.to", usual.to(), values),
              level("network.usual.from", usual.from(), values));
    };
  }

  private static <T> SortedMap<Long, T> over(
      LayerGroup layer,
      List<NetworkSample> samples,
      Function<LayerStatistics, @Nullable T> figure) {
    SortedMap<Long, T> values = new TreeMap<>();
    samples.forEach(sample ->
        layer.read(sample, figure).ifPresent(value -> values.put(sample.iteration(), value)));
    return values;
  }

  private ChartSeries level(String key, double value, SortedMap<Long, Double> along) {
    Map<Long, Double> ends =
        along.size() < 2 ? Map.of() : Map.of(along.firstKey(), value, along.lastKey(), value);
    return curve(texts.get(key), USUAL, ends);
  }

  private static ChartSeries curve(String name, int colour, Map<Long, Double> values) {
    PointSeries points = new PointSeries();
    values.forEach((iteration, value) -> points.add(new PointSeries.Point(1, iteration, 0, value)));
    return new ChartSeries(name, colour, points, true, 0);
  }

  void setActive(boolean active) {
    charts.values().forEach(chart -> chart.setActive(active));
  }

  void resetZoom() {
    settings.reset();
  }

  @Override
  public void close() {
    charts.values().forEach(LiveChart::close);
  }
}
