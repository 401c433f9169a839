package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.LoadHistory.Period;
import io.trainyard.contract.cluster.LoadHistory.Sample;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.PlainChart;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TimeMarks;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The last hour or day of a service or computer, in a chart for each known figure. */
final class LoadDialog {
  private static final double CHART_WIDTH = 300;
  private static final double CHART_HEIGHT = 200;

  /** The time axis has at least this many minutes or hours. */
  private static final int MIN_UNITS = 2;

  private final PageContext context;
  private final Translations texts;
  private final Dialog<ButtonType> dialog = new Dialog<>();
  private final FlowPane charts = new FlowPane(12, 16);
  private final Map<String, MarkedChart> byKey = new HashMap<>();
  private final Selection selection = new Selection();
  private String shownName = "";
  private boolean ofComputer;
  private int hours = 1;

  private record MarkedChart(PlainChart chart, TimeMarks marks) {}

  LoadDialog(PageContext context, Window owner) {
    this.context = context;
    this.texts = context.texts();
    charts.setId("load-charts");
    Nodes.fixWidth(charts, 3 * CHART_WIDTH + 60);
    charts.setPrefHeight(2 * CHART_HEIGHT + 50);
    dialog.initOwner(owner);
    CardTabs ranges = new CardTabs();
    ranges.add(texts.get("computers.load.hour"), () -> showHours(1)).setId("load-hour");
    ranges
        .add(texts.get("computers.load.day"), () -> showHours(LoadHistory.MAX_HOURS))
        .setId("load-day");
    ranges.select(0);
    ranges.getStyleClass().add("view-tabs");
    StyleSheets.addTo(dialog.getDialogPane(), "page/run/run.css");
    dialog.getDialogPane().setContent(new VBox(12, ranges, charts));
    Buttons.addClose(dialog, texts.get("shell.close"));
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

  private void showHours(int chosen) {
    hours = chosen;
    selection.changed();
    poll();
  }

  void poll() {
    int asked = hours;
    String name = shownName;
    boolean computer = ofComputer;
    if (dialog.isShowing()) {
      context.start(
          selection.guard(
              BackgroundTask.unlisted(
                      dialog.getTitle(),
                      progress -> context.clusterApi().load(name, computer, asked))
                  .onSuccess(this::draw)
                  .onFailure(failure -> say(FailureMessage.of(texts, failure).happened()))));
    }
  }

  private void say(String text) {
    charts.getChildren().setAll(LabelFactory.placeholder(text));
  }

  /** Counts time by the master's clock, which may differ from ours. */
  private void draw(LoadHistory history) {
    List<Sample> samples = history.samples();
    if (samples.size() < 2) {
      say(texts.get("computers.load.none"));
      return;
    }
    Period asked = history.period();
    Instant from =
        Collections.min(
            List.of(samples.get(0).at(), asked.to().minus(unit().multipliedBy(MIN_UNITS))));

    draw(samples, new Period(from, asked.to(), asked.gaps(), asked.events()));
  }

  private Duration unit() {
    return hours == 1 ? Duration.ofMinutes(1) : Duration.ofHours(1);
  }

  private void draw(List<Sample> samples, Period period) {
    List<PlainChart> known =
        Stream.of(
                chart("processor", samples, period, Sample::processor, 100),
                chart("memory", samples, period, Sample::memoryBytes, 1e-6),
                chart(
                    ofComputer ? "free" : "stored",
                    samples,
                    period,
                    Sample::diskBytes,
                    ofComputer ? 1e-9 : 1e-6),
                chart("throughput", samples, period, Sample::throughput, 1),
                chart("traffic", samples, period, Sample::bytesPerSecond, 1e-3),
                chart("latency", samples, period, Sample::latencyMillis, 1))
            .flatMap(Optional::stream)
            .toList();
    if (known.isEmpty()) {
      say(texts.get("computers.load.none"));
    } else if (!charts.getChildren().equals(known)) {
      charts.getChildren().setAll(known);
    }
  }

  private Optional<PlainChart> chart(
      String key,
      List<Sample> samples,
      Period period,
      Function<Sample, @Nullable Number> figure,
      double factor) {
    List<Point2D> points = new ArrayList<>();
    for (Sample sample : samples) {
      if (period.gaps().stream().anyMatch(gap -> gap.to().equals(sample.at()))) {
        points.add(new Point2D(ago(sample.at(), period), Double.NaN));
      }
      Number value = figure.apply(sample);
      if (value != null) {
        points.add(new Point2D(ago(sample.at(), period), value.doubleValue() * factor));
      }
    }
    DoubleSummaryStatistics values =
        points.stream().mapToDouble(Point2D::getY).filter(Double::isFinite).summaryStatistics();
    if (values.getCount() < 2) {
      return Optional.empty();
    }
    MarkedChart shown = byKey.computeIfAbsent(key, first -> newChart());
    ItemAxis time = axis(hours == 1 ? "minutes" : "hours", ago(period.from(), period));
    ItemAxis up = axis(key, key.equals("processor") ? 100 : Math.max(1, 1.1 * values.getMax()));
    shown.chart().show(new PlainChart.Content(time, up, points, List.of(), List.of()));
    shown.marks().show(period);
    return Optional.of(shown.chart());
  }

  private double ago(Instant at, Period period) {
    return (double) Duration.between(period.to(), at).toMillis() / unit().toMillis();
  }

  private MarkedChart newChart() {
    MarkedChart made =
        new MarkedChart(PlainChart.ofCurve(context.activeTheme()), new TimeMarks(texts));
    made.chart().setPrefSize(CHART_WIDTH, CHART_HEIGHT);
    made.chart().overlay(made.marks());
    return made;
  }

  private ItemAxis axis(String key, double end) {
    ItemAxis axis =
        ItemAxis.around(DoubleStream.of(0, end), value -> texts.formats().amount(Math.abs(value)));
    return new ItemAxis(texts.get("computers.load." + key), axis.range(), false, axis.ticks());
  }
}
