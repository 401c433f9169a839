package io.trainyard.desktop.page.search;

import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.items.ChartItems;
import io.trainyard.desktop.chart.items.ItemChart;
import io.trainyard.desktop.chart.items.ParallelCoordinatesChart;
import io.trainyard.desktop.chart.items.ScatterChart;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The trials of a search as a table, as parallel coordinates or as a scatter plot. */
final class TrialsCard extends VBox {
  private static final Insets CHART_MARGIN = new Insets(0, 10, 4, 10);

  private final Translations texts;
  private final SearchTexts searchTexts;
  private final TrialsTable table;
  private final ParallelCoordinatesChart parallel;
  private final ScatterChart scatter;
  private final ComboBox<String> xAxis = new ComboBox<>();
  private final Label selectedCount = LabelFactory.of("", "card-note");
  private final Button clearSelection;
  private final HBox tabs = new HBox(8);
  private final HBox tools = new HBox(8);
  private int charted;

  TrialsCard(PageContext context) {
    this.texts = context.texts();
    this.searchTexts = new SearchTexts(texts);
    this.table = new TrialsTable(texts, context.navigation()::openRun);
    this.parallel =
        new ParallelCoordinatesChart(config(context, "parallel"), context.activeTheme());
    this.scatter = new ScatterChart(config(context, "scatter"), context.activeTheme());
    this.clearSelection = Buttons.of(texts.get("search.clearSelection"), parallel::clearSelection);
    build();
  }

  private static ItemChart.Config config(PageContext context, String view) {
    return new ItemChart.Config(
        context.texts().get("search.view." + view),
        context.texts().get("search.noScore"),
        context.navigation()::openRun);
  }

  private void build() {
    ToggleGroup group = new ToggleGroup();
    tab(group, "table", table).fire();
    tab(group, "parallel", parallel, selectedCount, clearSelection);
    tab(group, "scatter", scatter, LabelFactory.caption(texts.get("search.xAxis")), xAxis);
    xAxis.setId("scatter-axis");
    xAxis.setAccessibleText(texts.get("search.xAxis"));
    xAxis
        .getSelectionModel()
        .selectedIndexProperty()
        .addListener((property, before, now) -> scatter.showAxis(Math.max(0, now.intValue())));
    clearSelection.getStyleClass().add("small");
    parallel.selectedCount().addListener((property, before, now) -> showSelectedCount());
    tools.getStyleClass().add("card-head");
    HBox head = LabelFactory.line(8, tabs, LabelFactory.spacer(), tools);
    head.getStyleClass().add("trials-head");
    VBox.setMargin(parallel, CHART_MARGIN);
    VBox.setMargin(scatter, CHART_MARGIN);
    getStyleClass().addAll("card", "trials-card");
    getChildren().add(0, head);
  }

  private ToggleButton tab(ToggleGroup group, String view, Node content, Node... viewTools) {
    ToggleButton tab = Buttons.toggle("view-" + view, texts.get("search.view." + view));
    tab.setToggleGroup(group);

    tab.setOnAction(event -> {
      tab.setSelected(true);
      tools.getChildren().setAll(viewTools);
      getChildren().removeAll(table, parallel, scatter);
      getChildren().add(content);
    });
    VBox.setVgrow(content, Priority.ALWAYS);
    tabs.getChildren().add(tab);
    return tab;
  }

  void show(SearchView search) {
    table.show(search);
    ChartItems items = TrialChartItems.of(search, searchTexts);
    charted = items.items().size();
    parallel.show(items);
    scatter.show(items);
    showSelectedCount();
    List<String> names =
        items.axes().stream()
            .limit(Math.max(0, items.axes().size() - 1))
            .map(ItemAxis::title)
            .toList();
    if (!xAxis.getItems().equals(names)) {
      xAxis.getItems().setAll(names);
      xAxis.getSelectionModel().selectFirst();
    }
  }

  private void showSelectedCount() {
    int selected = parallel.selectedCount().get();
    boolean filtered = selected < charted;
    selectedCount.setText(
        filtered
            ? texts.get("search.selected", selected, charted)
            : texts.get("search.selectHint"));
    Nodes.setShown(clearSelection, filtered);
  }
}
