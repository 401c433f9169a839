package io.trainyard.desktop.page.compare;

import io.trainyard.client.compare.Comparison;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.shared.curves.ChartPreferences;
import io.trainyard.desktop.shared.curves.ComparisonCharts;
import io.trainyard.desktop.shared.model.ImprovementLine;
import io.trainyard.desktop.shared.model.TryPane;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.collections.ListChangeListener;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/** Compares runs: their curves in shared charts, their settings and results in a table. */
public final class ComparePage extends Page {
  private static final double MAX_NAME_WIDTH = 220;
  private static final int MAX_OFFERED = 25;

  private final CompareViewModel viewModel;
  private final SharedChartSettings chartSettings = new SharedChartSettings();
  private final ChartFactory factory;
  private final ChartPreferences chartPreferences;
  private final ComparisonCharts curves;
  private final LiveChart validationLoss;
  private final FlowPane runChips = new FlowPane();
  private final Label hint = LabelFactory.placeholder("");
  private final ImprovementLine improvement;
  private final CompareTable table;
  private final ScrollPane tableScroll;
  private final VBox page = new VBox();
  private final Button add = new Button();
  private final ToggleButton trying;
  private final DatasetChanges changes;
  private final TryPane tryPane;

  public ComparePage(PageContext context) {
    super(PageName.COMPARE, context);
    setContent(page);

    this.viewModel = new CompareViewModel(context);
    this.factory = new ChartFactory(context, chartSettings);
    this.chartPreferences =
        new ChartPreferences(context.preferences(), "compare.view", chartSettings);
    this.curves = ComparisonCharts.of(factory, texts.get("compare.empty"));
    ScoreTexts loss = new ScoreTexts(texts, ScoreMetric.LOSS);
    this.validationLoss =
        factory.chart(LiveChart.Config.of(loss, loss.get("validation"), curves.hint()));
    this.table = new CompareTable(texts, context.activeTheme());
    this.improvement = new ImprovementLine(context);
    this.tableScroll = new ScrollPane(table);
    this.changes = new DatasetChanges(context);
    this.tryPane = new TryPane(changes);
    this.trying = Buttons.toggle("compare-try", texts.get("compare.try"));
    build();
    bind();
    refresh();
  }

  private void build() {
    setBar(List.of(), List.of(trying, add));
    add.setText(texts.get("compare.add"));
    add.setOnAction(event -> showAddMenu());
    runChips.getStyleClass().add("compare-chosen");

    tableScroll.setFitToWidth(true);
    tableScroll.getStyleClass().add("facts-pane");
    table.keepHeadsIn(tableScroll);
    HBox charts = new HBox(card(curves.loss()), card(validationLoss), card(curves.score()));
    HBox top = factory.toolBar(runChips);
    Nodes.showWhile(top.getChildren().get(1), charts.visibleProperty());
    charts.getStyleClass().add("run-columns");
    charts.setPrefHeight(340);
    charts.setMinHeight(200);
    VBox.setVgrow(charts, Priority.ALWAYS);
    VBox figures = new VBox(hint, improvement, tableScroll);
    figures.getStyleClass().add("run-card");
    figures.setPrefHeight(380);
    figures.setMinHeight(130);
    VBox.setVgrow(figures, Priority.ALWAYS);
    VBox.setVgrow(tableScroll, Priority.ALWAYS);
    page.getStyleClass().add("run-page");
    Node nothing =
        new EmptyStatePanel(
            Material2OutlinedMZ.SHOW_CHART,
            texts.get("compare.start"),
            texts.get("compare.hint"),
            Buttons.of(
                texts.get("models.title"), () -> context.navigation().open(PageName.MODELS)));

    trying.setOnAction(event -> refresh());
    VBox.setVgrow(tryPane, Priority.ALWAYS);
    tryPane.visibleProperty().bind(nothing.visibleProperty().not().and(trying.selectedProperty()));
    Nodes.collapseIfHidden(charts, figures, tryPane, nothing);
    nothing.visibleProperty().bind(Bindings.isEmpty(viewModel.runs()));
    charts.visibleProperty().bind(nothing.visibleProperty().or(trying.selectedProperty()).not());
    figures.visibleProperty().bind(charts.visibleProperty());
    page.getChildren().addAll(nothing, top, charts, figures, tryPane);
    StyleSheets.addTo(page, "chart/chart.css", "page/run/run.css", "page/compare/compare.css");
  }

  private PanelCard card(LiveChart chart) {
    PanelCard card = new PanelCard(chart.titling(LabelFactory.of("", "card-title"))).body(chart);
    card.setPrefWidth(400);
    HBox.setHgrow(card, Priority.ALWAYS);
    return card;
  }

  private void bind() {
    viewModel.runs().addListener((ListChangeListener<ComparedRun>) change -> refresh());
    viewModel.comparison().addListener((property, before, now) -> showComparison(now));
    viewModel.networks().addListener(any -> showComparison(viewModel.comparison().get()));
    context.activeTheme().theme().addListener((property, before, now) -> refresh());
  }

  private void refresh() {
    List<ComparedRun> runs = List.copyOf(viewModel.runs());
    runChips.getChildren().setAll(runs.stream().map(this::chip).toList());
    curves.show(runs.stream().map(ComparedRun::curves).toList());
    validationLoss.setSeries(runs.stream().map(ComparedRun::validationLoss).toList());
    showComparison(viewModel.comparison().get());
    // Trainyard cannot run the model of a script.
    boolean onlyScripts = !runs.isEmpty() && runs.stream().allMatch(ComparedRun::isScript);
    Nodes.setShown(trying, !onlyScripts);
    trying.setSelected(trying.isSelected() && !onlyScripts);
    if (trying.isSelected()) {
      tryPane.show(
          runs.stream()
              .filter(run -> !run.isScript())
              .flatMap(run -> context.snapshot().run(run.runId()).stream())
              .toList());
    }
  }

  private Node chip(ComparedRun run) {
    Circle dot = new Circle(4, context.activeTheme().palette().series(run.colour()));
    Button open = new Button(run.label(), dot);
    open.setMnemonicParsing(false);
    open.getStyleClass().add("compare-open");
    open.setMaxWidth(MAX_NAME_WIDTH);
    open.setOnAction(event -> context.navigation().openRun(run.runId()));
    Button remove = new Button("×");
    remove.getStyleClass().add("compare-remove");
    remove.setAccessibleText(texts.get("compare.remove", run.label()));
    remove.setOnAction(event -> viewModel.remove(run.runId()));
    HBox chip = new HBox(open, remove);
    chip.getStyleClass().add("compare-chip");
    return chip;
  }

  private void showComparison(@Nullable Comparison comparison) {
    showImprovement();
    Nodes.setShown(hint, comparison == null);
    tableScroll.setVisible(comparison != null);
    runChips.setManaged(!viewModel.runs().isEmpty());
    if (comparison == null) {
      boolean one = viewModel.runs().size() < 2;
      hint.setText(texts.get(one ? "compare.addOne" : "compare.loading"));
    } else {
      table.show(comparison, viewModel.networks().get(), viewModel.runs(), context.snapshot());
    }
  }

  /** The scores of two versions of a dataset rest on different items. */
  private void showImprovement() {
    List<RunView> ended =
        viewModel.runs().stream()
            .flatMap(run -> context.snapshot().run(run.runId()).stream())
            .filter(run -> run.result() != null)
            .sorted(Comparator.comparing(RunView::submittedAt))
            .toList();
    if (ended.size() == 2 && !Objects.equals(ended.get(0).datasetId(), ended.get(1).datasetId())) {
      improvement.show(ended.get(1).runId(), Optional.of(ended.get(0).runId()));
    } else {
      improvement.clear();
    }
  }

  private void showAddMenu() {
    ContextMenu menu = new ContextMenu();
    for (RunView run : viewModel.addableRuns().stream().limit(MAX_OFFERED).toList()) {
      menu.getItems().add(Buttons.menuItem(RunTexts.name(run), () -> viewModel.add(run.runId())));
    }
    if (menu.getItems().isEmpty()) {
      menu.getItems().add(Buttons.menuHint(texts.get("compare.none")));
    }
    menu.show(add, Side.BOTTOM, 0, 4);
  }

  public void showRuns(List<String> runIds) {
    if (!runIds.isEmpty()) {
      viewModel.show(runIds);
    }
  }

  @Override
  public void onShown() {
    curves.setActive(true);
    validationLoss.setActive(true);
  }

  @Override
  public void onHidden() {
    curves.setActive(false);
    validationLoss.setActive(false);
    chartPreferences.save();
  }

  @Override
  public void close() {
    chartPreferences.save();
    curves.close();
    validationLoss.close();
    tryPane.close();
    changes.close();
    viewModel.close();
  }
}
