package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.geometry.Orientation;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** The table of runs and, if the user wants them, the charts beside it. */
final class TableWithCharts extends SplitPane implements AutoCloseable {
  private final Translations texts;
  private final TableView<RunRow> table;
  private final ListedRunsCharts charts;
  private final ChartedRuns charted;
  private final Supplier<List<RunView>> matching;
  private final Runnable onChange;
  private final ToggleButton button;

  /** {@code matching} includes the runs in groups. {@code onChange} follows each toggle. */
  TableWithCharts(
      Translations texts,
      TableView<RunRow> table,
      ListedRunsCharts charts,
      ChartedRuns charted,
      Supplier<List<RunView>> matching,
      Runnable onChange) {
    this.texts = texts;
    this.table = table;
    this.charts = charts;
    this.charted = charted;
    this.matching = matching;
    this.onChange = onChange;
    this.button = Buttons.toggle("runs-charts", texts.get("runs.charts"));
    button.setGraphic(new FontIcon(Material2AL.BAR_CHART));

    button.setMinWidth(ToggleButton.USE_PREF_SIZE);
    button.setOnAction(event -> show(button.isSelected()));
    VBox card = new VBox(table);
    card.getStyleClass().addAll("card", "table-card");
    VBox.setVgrow(table, Priority.ALWAYS);
    getItems().add(card);
    getStyleClass().add("runs-content");
  }

  ToggleButton button() {
    return button;
  }

  boolean areChartsShown() {
    return button.isSelected();
  }

  /** Shows or hides the charts, and the column with their colours. */
  void show(boolean visible) {
    button.setSelected(visible);
    getItems().remove(charts.node());
    if (visible) {
      getItems().add(charts.node());
    }
    table.getColumns().stream()
        .filter(column -> column.getId().equals(RunsTableColumns.CURVES))
        .forEach(column -> column.setVisible(visible));
    setActive(getScene() != null);
    update();
    onChange.run();
  }

  /** Puts the charts beside the table or, in a narrow page, below it. */
  void arrange(boolean wide) {
    setOrientation(wide ? Orientation.HORIZONTAL : Orientation.VERTICAL);
    charts.arrange(!wide);
  }

  void update() {
    if (button.isSelected()) {
      charts.show(() -> table.getItems().stream().map(RunRow::run), matching.get());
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
    charts.setActive(now && button.isSelected());
  }

  @Override
  public void close() {
    charts.close();
  }
}
