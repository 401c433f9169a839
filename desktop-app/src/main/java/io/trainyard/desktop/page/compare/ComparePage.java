package io.trainyard.desktop.page.compare;

import io.trainyard.client.compare.Comparison;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.shared.curves.ChartPreferences;
import io.trainyard.desktop.shared.media.MediaComparison;
import io.trainyard.desktop.shared.model.ImprovementLine;
import io.trainyard.desktop.shared.model.TryPane;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.task.UiTimers;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.animation.Timeline;
import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.util.Duration;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/** Compares runs: a chart for every metric, their settings and results, media, code and answers. */
public final class ComparePage extends Page {
  private final CompareViewModel viewModel;
  private final CompareLayout layout;
  private final ChartPreferences chartPreferences;
  private final ChartTools tools;
  private final ChartGrid charts;
  private final RunLegend legend;
  private final Label hint = LabelFactory.placeholder("");
  private final ImprovementLine improvement;
  private final CompareTable table;
  private final ScrollPane tableScroll;
  private final VBox results = new VBox();
  private final MediaComparison media;
  private final CodeComparison code;
  private final DatasetChanges changes;
  private final TryPane tryPane;
  private final Node nothing;
  private final VBox page = new VBox();
  private final CardTabs tabBar = new CardTabs();
  private final Map<Tab, ToggleButton> tabs = new EnumMap<>(Tab.class);
  private final Timeline chartTimer = UiTimers.every(Duration.seconds(1), this::showCharts);
  private final Timeline mediaTimer = UiTimers.every(Duration.millis(250), this::showMedia);
  private Tab tab = Tab.CHARTS;
  private boolean visible;

  private enum Tab {
    CHARTS,
    RESULTS,
    MEDIA,
    CODE,
    TRY
  }

  public ComparePage(PageContext context) {
    super(PageName.COMPARE, context);
    setContent(page);

    SharedChartSettings common = new SharedChartSettings();
    this.viewModel = new CompareViewModel(context);
    this.layout = new CompareLayout(context.preferences());
    this.chartPreferences = new ChartPreferences(context.preferences(), "compare.view", common);
    this.tools = new ChartTools(context, layout, common);
    this.charts = new ChartGrid(texts, layout, tools);
    this.legend = new RunLegend(context, viewModel, common.highlighted());
    this.table = new CompareTable(texts, context.activeTheme());
    this.improvement = new ImprovementLine(context);
    this.tableScroll = new ScrollPane(table);
    this.media = new MediaComparison(context);
    this.code = new CodeComparison(context);
    this.changes = new DatasetChanges(context);
    this.tryPane = new TryPane(changes);
    this.nothing =
        new EmptyStatePanel(
            Material2OutlinedMZ.SHOW_CHART,
            texts.get("compare.start"),
            texts.get("compare.hint"),
            Buttons.of(
                texts.get("models.title"), () -> context.navigation().open(PageName.MODELS)));
    build();
    bind();
  }

  static void addStyles(Parent node) {
    StyleSheets.addTo(node, "chart/chart.css", "page/run/run.css", "page/compare/compare.css");
  }

  private void build() {
    for (Tab each : Tab.values()) {
      ToggleButton button = tabBar.add(texts.of("compare.tab.", each), () -> {});
      button.setId("compare-" + each.name().toLowerCase(Locale.ROOT));
      button.setOnAction(event -> layout.tab.set(each.name()));
      tabs.put(each, button);
    }
    tabBar.getStyleClass().addAll("view-tabs", "compare-tabs");
    addStyles(tabBar);
    setBar(List.of(tabBar), List.of());

    tableScroll.setFitToWidth(true);
    tableScroll.getStyleClass().add("facts-pane");
    table.keepHeadsIn(tableScroll);
    results.getChildren().addAll(hint, improvement, tableScroll);
    results.getStyleClass().add("run-card");
    Stream.of(tableScroll, nothing, charts, results, media, code, tryPane)
        .forEach(node -> VBox.setVgrow(node, Priority.ALWAYS));
    page.getStyleClass().addAll("run-page", "compare-page");
    page.getChildren().addAll(legend, nothing);
    addStyles(page);
  }

  private void bind() {
    viewModel.runs().subscribe((before, now) -> runsChanged(before));
    viewModel.comparison().subscribe((before, now) -> showComparison());
    viewModel.networks().subscribe((before, now) -> showComparison());
    context.activeTheme().theme().subscribe((before, now) -> showComparison());
    layout.tab.subscribe((before, now) -> refresh());
    Stream.of(layout.search, layout.x, layout.group, layout.enlarged)
        .forEach(choice -> choice.subscribe((before, now) -> showCharts()));
    Stream.<Observable>of(layout.ownAxes, layout.folded)
        .forEach(choices -> choices.subscribe(this::showCharts));
  }

  private List<ComparedRun> runs() {
    return viewModel.runs().get();
  }

  private List<ComparedRun> scripts() {
    return runs().stream().filter(ComparedRun::isScript).toList();
  }

  /** New values alone wait for the timer. */
  private void runsChanged(List<ComparedRun> before) {
    if (!LegendEntry.of(before).equals(LegendEntry.of(runs()))) {
      refresh();
    } else if (shows(Tab.RESULTS) && !metrics(before).equals(metrics(runs()))) {
      showComparison();
    }
  }

  private static List<Map<String, MetricRange>> metrics(List<ComparedRun> runs) {
    return runs.stream().filter(ComparedRun::isScript).map(it -> it.run().metrics()).toList();
  }

  private boolean offers(Tab wanted) {
    return switch (wanted) {
      case CHARTS, RESULTS -> !runs().isEmpty();
      case MEDIA -> !scripts().isEmpty();
      case CODE -> scripts().size() > 1;
      // Trainyard cannot run the model of a script.
      case TRY -> scripts().size() < runs().size();
    };
  }

  private void refresh() {
    tabs.forEach((each, button) -> Nodes.setShown(button, offers(each)));
    tab =
        Stream.of(Tab.values())
            .filter(it -> it.name().equals(layout.tab.get()) && offers(it))
            .findAny()
            .orElse(Tab.CHARTS);
    tabBar.select(List.copyOf(tabs.keySet()).indexOf(tab));
    Node content =
        switch (tab) {
          case CHARTS -> runs().isEmpty() ? nothing : charts;
          case RESULTS -> results;
          case MEDIA -> media;
          case CODE -> code;
          case TRY -> tryPane;
        };
    if (content.getParent() == null) {
      page.getChildren().set(1, content);
    }
    viewModel.setTableVisible(shows(Tab.RESULTS));
    code.show(shows(Tab.CODE) ? LegendEntry.of(scripts()) : List.of());
    showCharts();
    showComparison();
    showMedia();
    showTry();
  }

  private boolean shows(Tab wanted) {
    return visible && tab == wanted;
  }

  private void showCharts() {
    List<RunView> charted =
        shows(Tab.CHARTS) ? runs().stream().map(ComparedRun::run).toList() : List.of();
    MetricNames names = new MetricNames(texts, charted);
    tools.show(names);
    List<LegendEntry> entries =
        tools
            .groupField()
            .map(field -> LegendEntry.groups(runs(), field, FieldTexts.of(context)))
            .orElseGet(() -> LegendEntry.of(runs()));
    legend.show(entries);
    charts.show(names, entries);
  }

  private void showMedia() {
    if (shows(Tab.MEDIA)) {
      Map<RunView, Color> colours = new LinkedHashMap<>();
      scripts()
          .forEach(
              it -> colours.put(it.run(), context.activeTheme().palette().series(it.colour())));
      media.refresh(colours);
    }
  }

  private void showTry() {
    if (shows(Tab.TRY)) {
      tryPane.show(runs().stream().filter(it -> !it.isScript()).map(ComparedRun::run).toList());
    }
  }

  private void showComparison() {
    Comparison comparison = viewModel.comparison().get();
    Nodes.setShown(hint, comparison == null);
    tableScroll.setVisible(comparison != null);
    hint.setText(texts.get(runs().size() < 2 ? "compare.addOne" : "compare.loading"));
    if (comparison == null) {
      improvement.clear();
    } else {
      showImprovement();
      table.show(comparison, viewModel.networks().get(), runs(), context.snapshot());
    }
  }

  /** The scores of two versions of a dataset rest on different items. */
  private void showImprovement() {
    List<RunView> ended =
        runs().stream()
            .map(ComparedRun::run)
            .filter(run -> run.result() != null)
            .sorted(Comparator.comparing(RunView::submittedAt))
            .toList();
    if (ended.size() == 2 && !Objects.equals(ended.get(0).datasetId(), ended.get(1).datasetId())) {
      improvement.show(ended.get(1).runId(), Optional.of(ended.get(0).runId()));
    } else {
      improvement.clear();
    }
  }

  /** Shows other runs, without the zoom of the previous ones. */
  public void showRuns(List<String> runIds) {
    if (!runIds.isEmpty()) {
      tools.resetZoom();
      viewModel.show(runIds);
    }
  }

  /** The first chip would stand out in all charts while it has the focus. */
  @Override
  public void focus() {
    KeyboardFocus.moveInto(page.getChildren().get(1));
  }

  @Override
  public void onShown() {
    visible = true;
    refresh();
    chartTimer.play();
    mediaTimer.play();
  }

  @Override
  public void onHidden() {
    visible = false;
    chartTimer.stop();
    mediaTimer.stop();
    refresh();
    chartPreferences.save();
    layout.save();
  }

  @Override
  public void close() {
    onHidden();
    tryPane.close();
    changes.close();
    viewModel.close();
  }
}
