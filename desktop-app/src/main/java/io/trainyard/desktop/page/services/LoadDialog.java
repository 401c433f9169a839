package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.LoadHistory.Sample;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.PlainChart;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.layout.FlowPane;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The last hour of a service or computer, in a chart for each known figure. */
final class LoadDialog {
  private static final double CHART_WIDTH = 300;
  private static final double CHART_HEIGHT = 200;
  private static final double MIN_MINUTES = 2;

  private final PageContext context;
  private final Translations texts;
  private final Dialog<ButtonType> dialog = new Dialog<>();
  private final FlowPane charts = new FlowPane(12, 16);
  private final Map<String, PlainChart> byKey = new HashMap<>();
  private final Selection selection = new Selection();
  private String shownName = "";
  private boolean ofComputer;

  LoadDialog(PageContext context, Window owner) {
    this.context = context;
    this.texts = context.texts();
    charts.setId("load-charts");
    Nodes.fixWidth(charts, 3 * CHART_WIDTH + 60);
    charts.setPrefHeight(2 * CHART_HEIGHT + 50);
    dialog.initOwner(owner);
    dialog.getDialogPane().setContent(charts);
    dialog
        .getDialogPane()
        .getButtonTypes()
        .add(new ButtonType(texts.get("shell.close"), ButtonBar.ButtonData.CANCEL_CLOSE));
  }

  void show(String name, String title, boolean computer) {
    selection.changed();
    ofComputer = computer;
    shownName = name;
    dialog.setTitle(texts.get("computers.load.title", title));
    dialog.setHeaderText(dialog.getTitle());
    charts.getChildren().clear();
    dialog.show();
    poll();
  }

  void poll() {
    String name = shownName;
    boolean computer = ofComputer;
    if (dialog.isShowing()) {
      context.start(
          selection.guard(
              BackgroundTask.unlisted(
                      dialog.getTitle(),
                      progress -> context.clusterApi().load(name, computer).samples())
                  .onSuccess(this::draw)
                  .onFailure(failure -> say(FailureMessage.of(texts, failure).happened()))));
    }
  }

  private void say(String text) {
    charts.getChildren().setAll(LabelFactory.placeholder(text));
  }

  private void draw(List<Sample> samples) {
    List<PlainChart> known =
        Stream.of(
                chart("processor", samples, Sample::processor, 100),
                chart("memory", samples, Sample::memoryBytes, 1e-6),
                chart(
                    ofComputer ? "free" : "stored",
                    samples,
                    Sample::diskBytes,
                    ofComputer ? 1e-9 : 1e-6),
                chart("throughput", samples, Sample::throughput, 1),
                chart("traffic", samples, Sample::bytesPerSecond, 1e-3),
                chart("latency", samples, Sample::latencyMillis, 1))
            .flatMap(Optional::stream)
            .toList();
    if (known.isEmpty()) {
      say(texts.get("computers.load.none"));
    } else if (!charts.getChildren().equals(known)) {
      charts.getChildren().setAll(known);
    }
  }

  /** Counts time from the newest sample, because the master's clock may differ from ours. */
  private Optional<PlainChart> chart(
      String key, List<Sample> samples, Function<Sample, @Nullable Number> figure, double factor) {
    List<Point2D> points = new ArrayList<>();
    for (Sample sample : samples) {
      Number value = figure.apply(sample);
      if (value != null) {
        points.add(
            new Point2D(
                Duration.between(samples.get(samples.size() - 1).at(), sample.at()).toMillis()
                    / 60e3,
                value.doubleValue() * factor));
      }
    }
    if (points.size() < 2) {
      return Optional.empty();
    }
    PlainChart chart =
        byKey.computeIfAbsent(key, first -> PlainChart.ofCurve(context.activeTheme()));
    chart.setPrefSize(CHART_WIDTH, CHART_HEIGHT);
    double highest =
        key.equals("processor")
            ? 100
            : 1.1 * points.stream().mapToDouble(Point2D::getY).max().orElseThrow();
    chart.show(
        new PlainChart.Content(
            axis("minutes", Math.min(-MIN_MINUTES, points.get(0).getX())),
            axis(key, Math.max(1, highest)),
            points,
            List.of(),
            List.of()));
    return Optional.of(chart);
  }

  private ItemAxis axis(String key, double end) {
    ItemAxis axis =
        ItemAxis.around(DoubleStream.of(0, end), value -> texts.formats().amount(Math.abs(value)));
    return new ItemAxis(texts.get("computers.load." + key), axis.range(), false, axis.ticks());
  }
}
