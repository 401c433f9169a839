package io.trainyard.desktop.page.run;

import io.trainyard.desktop.chart.ChartLegend;
import io.trainyard.desktop.chart.ChartSeries;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.ValueAxisRange;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.shared.curves.ScriptCurves;
import io.trainyard.desktop.text.ScriptTexts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleFunction;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/** A chart of one group of a script's metrics, with their latest values. */
final class MetricCard implements AutoCloseable {
  /** Smoothing would only distort a metric that is logged rarely, such as once an epoch. */
  private static final int MIN_SMOOTHED = 100;

  private final ScriptTexts words;
  private final Label repeats;
  private final LiveChart chart;
  private final PanelCard card;
  private final List<Label> legend = new ArrayList<>();
  private final Map<String, ChartSeries> series = new LinkedHashMap<>();
  private final Map<String, PointSeries> shown = new LinkedHashMap<>();
  private ScriptCurves curves = new ScriptCurves();
  private @Nullable MetricGroup group;

  MetricCard(ChartFactory factory) {
    this.words = new ScriptTexts(factory.context().texts());
    this.chart = factory.chart(config("", words::value));
    ChartLegend names = new ChartLegend(factory.context().activeTheme());
    for (int colour = 0; colour <= MetricGroup.MAX_CURVES; colour++) {
      Label label = names.add("", colour);
      label.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
      Nodes.showWhile(label, label.textProperty().isNotEmpty());
      legend.add(label);
    }
    this.repeats = LabelFactory.caption(words.texts().get("script.repeats"));
    repeats.setTooltip(new Tooltip(words.texts().get("script.repeats.hint")));
    Nodes.collapseIfHidden(repeats);
    this.card = new PanelCard(names).tools(repeats).body(chart);
    card.getStyleClass().add("metric-card");
    chart.setPrefHeight(0);
  }

  static LiveChart.Config config(String quantity, DoubleFunction<String> format) {
    return new LiveChart.Config(
        quantity, "", "", ValueAxisRange.FITTING, format, /* hasLogarithm= */ true);
  }

  Region node() {
    return card;
  }

  /** Shows nothing for null. */
  void show(ScriptCurves from, @Nullable MetricGroup next, long origin) {
    if (from.equals(curves) && Objects.equals(next, group)) {
      return;
    }
    shown.values().forEach(curves::hide);
    shown.clear();
    series.clear();
    legend.forEach(label -> label.setText(""));
    curves = from;
    group = next;
    if (next != null) {
      for (String name : next.names()) {
        PointSeries points = new PointSeries();
        from.show(points, () -> name, /* share= */ false);
        shown.put(name, points);
        series.put(
            name, new ChartSeries(name, next.colour(name), points, /* smoothed= */ false, origin));
      }
      chart.configure(
          config(next.quantity(), value -> words.value(next.names().getFirst(), value)));
    }
    chart.setSeries(List.copyOf(series.values()));
  }

  void refresh(boolean active) {
    chart.setActive(active && group != null);
    repeats.setVisible(shown.values().stream().anyMatch(curves::goesBack));
    for (ChartSeries curve : List.copyOf(series.values())) {
      if (!curve.smoothed()
          && Objects.requireNonNull(shown.get(curve.name())).size() >= MIN_SMOOTHED) {
        series.put(
            curve.name(),
            new ChartSeries(
                curve.name(),
                curve.colour(),
                curve.points(),
                /* smoothed= */ true,
                curve.originMillis()));
        chart.setSeries(List.copyOf(series.values()));
      }
      Double last = curves.last(curve.name());
      String label = Objects.requireNonNull(group).label(curve.name());
      legend
          .get(curve.colour())
          .setText(label + (last == null ? "" : "  " + words.value(curve.name(), last)));
    }
  }

  @Override
  public void close() {
    chart.close();
  }
}
