package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.shared.curves.ComparisonCharts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/**
 * The table of runs and, if the user wants them, charts beside it: the curves of some runs, and a
 * column over another. The charts draw only while they are visible.
 */
final class TableWithCharts extends SplitPane implements AutoCloseable {
  private static final Duration DRAWING_DELAY = Duration.millis(100);

  private final Translations texts;
  private final RunsTable table;
  private final RunRows rows;
  private final FieldColumns columns;
  private final RunCurves curves;
  private final ChartedRuns charted;
  private final Runnable onChange;
  private final ToggleButton button;
  private final ChartFactory factory;
  private final ComparisonCharts charts;
  private final List<Node> titledCharts;
  private final StackPane both = new StackPane();
  private final RunScatterView scatter;
  private final CardTabs tabs = new CardTabs();
  private final PanelCard card = new PanelCard(tabs);
  private final PauseTransition drawing = new PauseTransition(DRAWING_DELAY);
  private boolean active;
  private boolean curvesChosen;

  /** {@code onChange} is called whenever the charts are shown or hidden. */
  TableWithCharts(
      PageContext context,
      RunsTable table,
      RunRows rows,
      FieldColumns columns,
      RunCurves curves,
      ChartedRuns charted,
      Runnable onChange) {
    this.texts = context.texts();
    this.table = table;
    this.rows = rows;
    this.curves = curves;
    this.charted = charted;
    this.onChange = onChange;
    this.factory = new ChartFactory(context, new SharedChartSettings());
    this.charts = ComparisonCharts.of(factory, texts.get("runs.curves.empty"));
    this.titledCharts = List.of(titled(charts.loss()), titled(charts.score()));
    this.scatter = new RunScatterView(context);
    this.columns = columns;
    this.button = Buttons.toggle("runs-charts", texts.get("runs.charts"));
    build();
    drawing.setOnFinished(event -> drawCurves());
    curves.loads().addListener((o, before, now) -> requestDrawing());
    charted.coloursProperty().addListener((o, before, now) -> requestDrawing());
  }

  private void build() {
    button.setGraphic(new FontIcon(Material2AL.BAR_CHART));

    button.setMinWidth(ToggleButton.USE_PREF_SIZE);
    button.setOnAction(event -> show(button.isSelected()));
    VBox tableCard = new VBox(table);
    tableCard.getStyleClass().addAll("card", "table-card");
    VBox.setVgrow(table, Priority.ALWAYS);
    getItems().add(tableCard);
    getStyleClass().add("runs-content");
    arrange(true);
    tabs.add(texts.get("runs.curves"), () -> choose(both, true));
    tabs.add(texts.get("runs.scatter"), () -> choose(scatter, false));
    tabs.select(0);
  }

  ToggleButton button() {
    return button;
  }

  /** Shows the scatter plot, and returns it. */
  RunScatterView scatter() {
    tabs.select(1);
    show(true);
    return scatter;
  }

  boolean areChartsShown() {
    return button.isSelected();
  }

  /** Shows or hides the charts, and the column with their colours. */
  void show(boolean visible) {
    button.setSelected(visible);
    getItems().remove(card);
    if (visible) {
      getItems().add(card);
    }
    table.column(RunsTableColumns.CURVES).setVisible(visible);
    setActive(getScene() != null);
    update();
    onChange.run();
  }

  /** Puts the charts beside the table or, in a narrow page, below it. */
  void arrange(boolean wide) {
    setOrientation(wide ? Orientation.HORIZONTAL : Orientation.VERTICAL);
    if (both.getChildren().isEmpty() || (both.getChildren().get(0) instanceof VBox) != wide) {
      Pane pane = wide ? new VBox(6) : new HBox(16);
      pane.getChildren().addAll(titledCharts);
      both.getChildren().setAll(pane);
    }
  }

  void update() {
    if (button.isSelected()) {
      charted.update(
          () -> table.getItems().stream().map(RunRow::run).filter(run -> run.startedAt() != null));
      refresh();
    }
  }

  /** The menu item that shows or hides the curve of a run; empty without charts. */
  Optional<MenuItem> curveItem(RunView run) {
    if (!button.isSelected()) {
      return Optional.empty();
    }
    boolean shown = charted.colours().containsKey(run.runId());
    String title = texts.get(shown ? "runs.menu.hide" : "runs.menu.show");
    return Optional.of(Buttons.menuItem(title, () -> charted.toggle(run.runId())));
  }

  void setActive(boolean now) {
    active = now && button.isSelected();
    refresh();
  }

  private void refresh() {
    charts.setActive(active && curvesChosen);
    if (active && !curvesChosen) {
      scatter.show(rows.matching(), columns.shown());
    }
    requestDrawing();
  }

  private static Node titled(LiveChart chart) {
    VBox box = new VBox(4, chart.titling(LabelFactory.caption("")), chart);
    VBox.setVgrow(chart, Priority.ALWAYS);
    VBox.setVgrow(box, Priority.ALWAYS);
    HBox.setHgrow(box, Priority.ALWAYS);
    return box;
  }

  private void choose(Node content, boolean areCurves) {
    curvesChosen = areCurves;
    card.tools(areCurves ? factory.buttons().toArray(Node[]::new) : new Node[0]).body(content);
    refresh();
  }

  /** Draws once after several changes: after a sorting, ten curves arrive one after the other. */
  private void requestDrawing() {
    if (active && curvesChosen) {
      // Asking again puts them ahead of the curves of rows that scroll by.
      charted.runs().forEach(curves::of);
      drawing.play();
    }
  }

  private void drawCurves() {
    if (active && curvesChosen) {
      charts.show(loadedCurves());
    }
  }

  private List<ComparisonCharts.Curves> loadedCurves() {
    List<ComparisonCharts.Curves> all = new ArrayList<>();
    for (RunView run : charted.runs()) {
      RunCurves.Loaded telemetry = curves.of(run).get();
      Integer colour = charted.colours().get(run.runId());
      if (telemetry != null && colour != null) {
        all.add(
            new ComparisonCharts.Curves(
                run, colour, telemetry.trainingLoss(), telemetry.validationScore()));
      }
    }
    return all;
  }

  @Override
  public void close() {
    drawing.stop();
    charts.close();
  }
}
