package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.DisabledReason;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.page.TitledPage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ChangeListener;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/** Lists all runs in a table with filters, groups, commands and charts. */
public final class RunsPage extends TitledPage {
  /** The name of {@link SavedView} in desktop.json. */
  public static final String VIEW = "runs.view";

  private static final int MAX_COMPARED = 10;

  private static final double WIDE = 900;
  private static final String BAR = "runs-bar";

  private final PageContext context;
  private final Translations texts;
  private final Label count = LabelFactory.muted("");
  private final RunRows rows;
  private final RunsTable table;
  private final RunsTablePreferences tablePreferences;
  private final RunFilterBar filters;
  private final RunGroupingMenu grouping;
  private final Node noRunsPanel;
  private final Node noMatchPanel;
  private final RunCommandExecutor commands;
  private final RunCommandMenu menu;
  private final MenuButton actions = new MenuButton();
  private final MenuButton columns = new MenuButton();
  private final DisabledReason compare;
  private final Label checkedCount = LabelFactory.muted("");
  private final Button uncheckButton;
  private final HBox buttons = new HBox(8);
  private final TableWithCharts content;
  private final VBox node = new VBox();
  private final ChangeListener<ClusterSnapshot> clusterListener = (o, before, now) -> show(now);

  /**
   * What desktop.json remembers besides the layout of the table.
   *
   * @param groupedBy id of the grouping
   * @param charts whether the charts are visible
   */
  public record SavedView(String groupedBy, boolean charts) {}

  public RunsPage(PageContext context) {
    this(context, runId -> context.connection().client().runs().metrics(runId, RunCurves.POINTS));
  }

  /**
   * Creates the page with another source of curves.
   *
   * @param metrics loads a selection of the metrics of a run; called by background threads
   */
  public RunsPage(PageContext context, Function<String, MetricHistory> metrics) {
    super(PageName.RUNS, context.texts());
    this.context = context;
    this.texts = context.texts();
    this.rows = new RunRows(() -> context.connection().snapshot().get().datasets());
    ChartedRuns charted = new ChartedRuns();
    RunCurves curves = new RunCurves(metrics, context.tasks(), context.clock());
    this.table =
        new RunsTable(
            texts.get("runs.title"),
            rows,
            new RunsTableColumns(context, rows, curves, charted).all());
    this.tablePreferences = new RunsTablePreferences(context.preferences(), table);
    RunSettings settings =
        new RunSettings(texts, () -> context.connection().snapshot().get().datasets());
    this.content =
        new TableWithCharts(
            texts,
            table.node(),
            new ListedRunsCharts(context, settings, curves, charted),
            charted,
            rows::matching,
            this::saveView);
    this.commands = new RunCommandExecutor(context);
    this.menu = new RunCommandMenu(texts, commands, this::open, () -> node.getScene().getWindow());
    this.filters =
        new RunFilterBar(texts, () -> context.connection().snapshot().get(), this::filter);
    this.grouping = new RunGroupingMenu(texts, settings, rows::runs, this::group);
    this.noRunsPanel = noRunsPanel();
    this.noMatchPanel = noMatchPanel();
    this.compare =
        new DisabledReason(
            Buttons.of(Material2OutlinedMZ.SHOW_CHART, texts.get("runs.compare"), this::compare));
    this.uncheckButton =
        Buttons.icon(Material2AL.CLOSE, texts.get("runs.unchoose"), () -> rows.checkAll(false));
    build();
    bind();
    filters.show(tablePreferences.restore());
    SavedView saved =
        context.preferences().view(VIEW, SavedView.class, new SavedView("search", false));
    grouping.choose(saved.groupedBy());
    content.show(saved.charts());
  }

  private void build() {
    actions.setText(texts.get("runs.actions"));
    actions.setId("runs-actions");
    columns.setText(texts.get("runs.columns"));
    columns.getItems().setAll(table.columnItems(this::savePreferences));
    List.of(actions, columns).forEach(button -> button.setMinWidth(MenuButton.USE_PREF_SIZE));
    uncheckButton.managedProperty().bind(uncheckButton.visibleProperty());
    buttons.getChildren().addAll(grouping.node(), actions, compare, content.button(), columns);
    buttons.getStyleClass().add(BAR);
    HBox.setHgrow(filters.node(), Priority.ALWAYS);
    VBox.setVgrow(content.node(), Priority.ALWAYS);
    node.getStyleClass().add("page");
    node.getStylesheets().add(StyleSheets.sheet("chart/chart.css"));
    node.getStylesheets().add(StyleSheets.sheet("page/run/run.css"));
    node.getStylesheets().add(StyleSheets.sheet("page/runs/runs.css"));
    node.getChildren().addAll(new VBox(), content.node());
    arrange();
  }

  private List<MenuItem> rowItems(RunRow row) {
    List<MenuItem> items =
        new ArrayList<>(menu.items(rows.commandTargetsAt(row, table.selected())));
    content
        .curveItem(row.run())
        .ifPresent(curve -> items.addAll(List.of(new SeparatorMenuItem(), curve)));
    return items;
  }

  private void bind() {
    actions.setOnShowing(event -> actions.getItems().setAll(actionItems()));
    actions.getItems().add(new MenuItem(""));
    table.enableRows(this::open, this::rowItems);
    table.node().addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);
    table
        .node()
        .getSelectionModel()
        .getSelectedItems()
        .addListener((ListChangeListener<RunRow>) change -> selectionChanged());
    rows.checkChanges().addListener((o, before, now) -> selectionChanged());
    table.onSorted(
        () -> {
          savePreferences();
          content.update();
        });
    node.widthProperty().addListener((o, before, now) -> arrange());
    selectionChanged();
  }

  private void keyPressed(KeyEvent event) {
    Optional<RunRow> one = Optional.ofNullable(table.node().getSelectionModel().getSelectedItem());
    KeyCode key = event.getCode();
    if (key == KeyCode.ENTER) {
      one.ifPresent(this::open);
    } else if (key == KeyCode.DELETE) {
      menu.execute(
          RunCommand.REMOVE,
          one.map(row -> rows.commandTargetsAt(row, table.selected())).orElseGet(rows::checked));
    } else if (key == KeyCode.SPACE) {
      table.selected().forEach(row -> row.checked().set(!row.checked().get()));
    } else if ((key == KeyCode.RIGHT || key == KeyCode.LEFT) && one.isPresent()) {
      RunGroup group = one.get().entry().get().group();
      if (group == null || group.open() != (key == KeyCode.LEFT)) {
        return;
      }
      rows.toggle(one.get());
    } else {
      return;
    }
    event.consume();
  }

  /** Opens the run or the search of a row, or shows the runs with the same setting. */
  private void open(RunRow row) {
    RunGroup group = row.entry().get().group();
    if (group == null) {
      context.navigation().openRun(row.run().runId());
    } else {
      group.searchId().ifPresentOrElse(context.navigation()::openSearch, () -> rows.toggle(row));
    }
  }

  private List<MenuItem> actionItems() {
    MenuItem importItem = new MenuItem(texts.get("runs.import"));
    importItem.setOnAction(event -> commands.importRuns(node.getScene().getWindow()));
    List<MenuItem> items = new ArrayList<>(menu.items(rows.commandTargets(table.selected())));
    items.addAll(List.of(new SeparatorMenuItem(), importItem));
    return items;
  }

  private List<RunView> targets() {
    return RunRows.runsOf(rows.commandTargets(table.selected()));
  }

  private void compare() {
    context.navigation().compare(targets().stream().map(RunView::runId).toList());
  }

  private void selectionChanged() {
    int checked = rows.checked().size();
    checkedCount.setText(checked == 0 ? "" : texts.get("runs.chosen", checked));
    uncheckButton.setVisible(checked > 0);
    int runs = targets().size();
    compare.show(runs < 2 || runs > MAX_COMPARED ? texts.get("runs.compareReason", runs) : "");
  }

  private void filter(RunFilter filter) {
    rows.filter(filter);
    rowsChanged();
    savePreferences();
    arrange();
  }

  private void group(RunGrouping next) {
    rows.group(next);
    rowsChanged();
    saveView();
    arrange();
  }

  private void rowsChanged() {
    int all = rows.runs().size();
    int matching = rows.matching().size();
    count.setText(all == matching ? all(all) : texts.get("runs.count", all, matching));
    table.node().setPlaceholder(rows.runs().isEmpty() ? noRunsPanel : noMatchPanel);
    selectionChanged();
    content.update();
  }

  /** No number while the runs are not known yet. */
  private String all(int runs) {
    return runs == 0 ? "" : texts.formats().integer(runs);
  }

  /**
   * The buttons are below the filters unless both fit into one line. In a narrow page, the charts
   * are below the table.
   */
  private void arrange() {
    double needed = filters.width() + buttons.prefWidth(-1) + node.getPadding().getLeft() * 2 + 8;
    boolean oneLine = node.getWidth() >= Math.max(WIDE, needed);
    Node first = node.getChildren().get(0);
    if (first instanceof HBox != oneLine || !first.getStyleClass().contains(BAR)) {
      Pane bar =
          oneLine ? new HBox(8, filters.node(), buttons) : new VBox(8, filters.node(), buttons);
      bar.getStyleClass().add(BAR);
      node.getChildren().set(0, bar);
    }
    content.arrange(node.getWidth() >= WIDE);
  }

  private void saveView() {
    context
        .preferences()
        .remember(VIEW, new SavedView(grouping.chosen().id(), content.areChartsShown()));
  }

  private Node noRunsPanel() {
    return new EmptyStatePanel(
        Material2MZ.NOTES,
        texts.get("runs.none"),
        texts.get("runs.noneHint"),
        Buttons.of(
            Material2AL.ADD,
            texts.get("training.title"),
            () -> context.navigation().open(PageName.TRAINING)));
  }

  private Node noMatchPanel() {
    return new EmptyStatePanel(
        Material2MZ.SEARCH,
        texts.get("runs.noneFits"),
        texts.get("runs.noneFitsHint"),
        Buttons.of(texts.get("runs.showAll"), () -> filters.show(RunFilter.ALL)));
  }

  private void savePreferences() {
    tablePreferences.save(filters.filter());
  }

  private void show(ClusterSnapshot snapshot) {
    rows.show(snapshot.runs(), snapshot.searches());
    rowsChanged();
  }

  @Override
  public List<Node> titleExtras() {
    return List.of(count, checkedCount, uncheckButton);
  }

  @Override
  public Node node() {
    return node;
  }

  /** Selects a run if none is selected, so that Enter opens it. */
  @Override
  public void focus() {
    if (table.node().getSelectionModel().isEmpty()) {
      table.node().getSelectionModel().selectFirst();
    }
    table.node().requestFocus();
  }

  @Override
  public void onShown() {
    context.connection().snapshot().addListener(clusterListener);
    show(context.connection().snapshot().get());
    content.setActive(true);
  }

  @Override
  public void onHidden() {
    context.connection().snapshot().removeListener(clusterListener);
    content.setActive(false);
    savePreferences();
  }

  @Override
  public void close() {
    context.connection().snapshot().removeListener(clusterListener);
    content.close();
  }
}
