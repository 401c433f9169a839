package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.PlainChart;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Plots predicted numbers against the true ones. */
final class NumberErrorsView extends HBox {
  private static final double FIGURES_WIDTH = 250;

  private final Translations texts;
  private final PlainChart chart;
  private final VBox figures = new VBox(12);

  NumberErrorsView(Translations texts, ActiveTheme theme) {
    super(24);
    this.texts = texts;
    this.chart = PlainChart.ofDots(theme);
    setHgrow(chart, Priority.ALWAYS);
    figures.setMinSize(FIGURES_WIDTH, 0);
    figures.setMaxWidth(FIGURES_WIDTH);
    getChildren().addAll(chart, figures);
  }

  void show(List<NumberErrors.Point> points, Estimate estimate) {
    LocalFormats formats = texts.formats();
    List<Double> all =
        points.stream().flatMap(point -> Stream.of(point.actual(), point.predicted())).toList();
    ItemAxis actual = ItemAxis.ofNumbers(texts.get("result.errors.actual"), all, formats::amount);
    ItemAxis predicted =
        ItemAxis.ofNumbers(texts.get("result.errors.predicted"), all, formats::amount);
    chart.show(
        new PlainChart.Content(
            actual,
            predicted,
            List.of(),
            points.stream().map(point -> new Point2D(point.actual(), point.predicted())).toList(),
            Stream.of(actual.range().from(), actual.range().to())
                .map(end -> new Point2D(end, end))
                .toList()));
    Double rmse = estimate.rmse();
    Double r2 = estimate.r2();
    figures
        .getChildren()
        .setAll(
            figure("rmse", rmse == null ? LocalFormats.NONE : formats.amount(rmse)),
            figure("r2", r2 == null ? LocalFormats.NONE : formats.fixed(r2, 2)),
            LabelFactory.wrapped(texts.get("result.errors.hint", points.size()), "caption"));
  }

  private Node figure(String key, String value) {
    return new VBox(
        LabelFactory.strong(texts.get("result.errors." + key, value)),
        LabelFactory.wrapped(texts.get("result.errors." + key + ".hint"), "caption"));
  }
}
