package io.trainyard.desktop.page.compare;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;

/** The line above the charts, and the settings that the charts with the same x axis share. */
final class ChartTools {
  private final PageContext context;
  private final Translations texts;
  private final CompareLayout layout;
  private final SharedChartSettings common;
  private final Map<String, SharedChartSettings> byAxis = new HashMap<>();
  private final MenuButton axis = new MenuButton();
  private final MenuButton group = new MenuButton();
  private final Button reset;
  private final HBox bar;
  private MetricNames names;

  /** {@code common} has the smoothing, the scale and the highlight of all charts. */
  ChartTools(PageContext context, CompareLayout layout, SharedChartSettings common) {
    this.context = context;
    this.texts = context.texts();
    this.layout = layout;
    this.common = common;
    this.names = new MetricNames(texts, List.of());
    TextField search = new TextField();
    search.setId("compare-search");
    search.setPromptText(texts.get("script.filter"));
    search.setAccessibleText(search.getPromptText());
    search.textProperty().bindBidirectional(layout.search);
    axis.setId("compare-axis");
    Buttons.fillOnShowing(
        axis,
        () ->
            axes(x -> {
              layout.x.set(x);
              layout.ownAxes.clear();
            }));
    group.setId("compare-group");
    Buttons.fillOnShowing(group, this::groups);
    reset = Buttons.withId("compare-reset", texts.get("run.resetZoom"), this::resetZoom);
    reset.getStyleClass().add("tool");
    Nodes.setShown(reset, false);
    ChartFactory factory = new ChartFactory(context, common);
    bar =
        factory.toolBar(
            LabelFactory.line(8, search, axis, group),
            List.of(factory.buttons().getFirst(), reset));
    bar.getStyleClass().add("compare-tools");
  }

  Node node() {
    return bar;
  }

  void show(MetricNames next) {
    names = next;
    axis.setText(texts.get("compare.axis", title(usable(layout.x.get()))));
    group.setText(
        texts.get(
            "compare.group",
            groupField()
                .map(FieldTexts.of(context)::label)
                .orElse(texts.get("compare.group.none"))));
  }

  /** The x axis of a metric's chart. */
  String axisOf(String metric) {
    return usable(layout.ownAxes.getOrDefault(metric, layout.x.get()));
  }

  /** A remembered choice may name a metric that only other runs have. */
  private String usable(String x) {
    boolean known =
        x.startsWith(SeriesQuery.METRIC) && names.having(metricOf(x)).findAny().isPresent();
    return known || x.equals(SeriesQuery.TIME) ? x : SeriesQuery.STEP;
  }

  /** The chosen setting, unless these runs do not differ in it. */
  Optional<RunField> groupField() {
    return Optional.of(layout.group.get())
        .filter(id -> !id.isEmpty())
        .map(RunField::parse)
        .filter(field -> field.differsAmong(names.runs()));
  }

  ChartFactory factory(String x) {
    return new ChartFactory(context, byAxis.computeIfAbsent(x, this::settings));
  }

  private SharedChartSettings settings(String x) {
    SharedChartSettings settings = new SharedChartSettings(title(x));
    settings
        .axis()
        .set(
            switch (x) {
              case SeriesQuery.STEP -> Axis.ITERATION;
              case SeriesQuery.TIME -> Axis.TIME;
              default -> Axis.METRIC;
            });
    settings.smoothing().bind(common.smoothing());
    settings.logarithmic().bind(common.logarithmic());
    settings.highlighted().bind(common.highlighted());
    settings
        .zoom()
        .subscribe((before, now) ->
            Nodes.setShown(
                reset, byAxis.values().stream().anyMatch(it -> it.zoom().get() != null)));
    return settings;
  }

  void resetZoom() {
    byAxis.values().forEach(SharedChartSettings::reset);
  }

  List<MenuItem> axes(Consumer<String> choose) {
    return Stream.concat(
            Stream.of(SeriesQuery.STEP, SeriesQuery.TIME),
            names.all().stream().map(name -> SeriesQuery.METRIC + name))
        .map(x -> Buttons.menuItem(title(x), () -> choose.accept(x)))
        .toList();
  }

  private String title(String x) {
    return x.startsWith(SeriesQuery.METRIC)
        ? names.title(metricOf(x))
        : texts.get("compare.axis." + x);
  }

  private static String metricOf(String x) {
    return x.substring(SeriesQuery.METRIC.length());
  }

  private List<MenuItem> groups() {
    Stream<RunField> facts =
        Stream.of(Fact.PROJECT, Fact.MODEL, Fact.DATASET, Fact.TAGS, Fact.WORKER);
    List<MenuItem> items = new ArrayList<>();
    items.add(Buttons.menuItem(texts.get("compare.group.none"), () -> layout.group.set("")));
    Stream.concat(
            RunField.differing(names.runs()).stream(),
            facts.filter(it -> it.differsAmong(names.runs())))
        .map(field ->
            Buttons.menuItem(
                FieldTexts.of(context).label(field), () -> layout.group.set(field.id())))
        .forEach(items::add);
    return items;
  }
}
