package io.trainyard.desktop.page.runs;

import io.trainyard.client.compare.Comparison;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.DisabledReason;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.shared.command.RunCommand;
import io.trainyard.desktop.shared.command.RunCommandExecutor;
import io.trainyard.desktop.shared.model.ModelApi;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.shared.runs.RunGroup;
import io.trainyard.desktop.shared.runs.RunGrouping;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.value.ChangeListener;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/**
 * The page Models: all runs and their models in a table, with commands. A long list gets filters,
 * groups and charts.
 */
public final class RunsPage extends Page {
  /** The name of {@link SavedView} in desktop.json. */
  public static final String VIEW = "runs.view";

  private static final int LONG_LIST = 12;
  private static final double WIDE = 900;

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
  private final FieldTexts names;
  private final FieldColumns columns;
  private final DisabledReason compare;
  private final Label checkedCount = LabelFactory.muted("");
  private final Button uncheckButton;
  private final ToggleButton tools = Buttons.toggle("runs-tools", texts.get("runs.tools"));
  private final ToggleButton mine = Buttons.toggle("only-mine", texts.get("people.onlyMine"));
  private final Map<String, List<String>> labels = new HashMap<>();
  private final TableWithCharts content;
  private final VBox node = new VBox();
  private final ChangeListener<ClusterSnapshot> clusterListener = (o, before, now) -> show(now);

  /** The id of the grouping and whether the charts are visible, as desktop.json has them. */
  public record SavedView(String groupedBy, boolean charts) {}

  public RunsPage(PageContext context) {
    this(context, RunCurves.fromMaster(context));
  }

  /** Takes another source of curves, which background threads call. */
  public RunsPage(PageContext context, Function<String, MetricHistory> metrics) {
    super(PageName.MODELS, context);
    setContent(node);

    this.rows = new RunRows(() -> context.snapshot().datasets());
    ChartedRuns charted = new ChartedRuns();

    RunCurves curves =
        new RunCurves(metrics, RunCurves.ofScripts(context), context.tasks(), context.clock());
    this.names = FieldTexts.of(context);
    RunsTableColumns all = new RunsTableColumns(context, rows, curves, charted);
    this.table = new RunsTable(texts.get("models.title"), rows, all.all(labels));
    this.columns = new FieldColumns(table, all::of);
    this.tablePreferences = new RunsTablePreferences(context.preferences(), table, columns);
    this.content =
        new TableWithCharts(context, table, rows, columns, curves, charted, this::saveView);
    this.commands = new RunCommandExecutor(context);
    this.menu = new RunCommandMenu(texts, commands, this::open, () -> node.getScene().getWindow());
    this.filters = new RunFilterBar(names, context::snapshot, this::filter);
    this.grouping = new RunGroupingMenu(names, this::groupableFields, this::group);
    this.noRunsPanel =
        new EmptyStatePanel(Material2MZ.NOTES, texts.get("runs.none"), texts.get("runs.noneHint"));
    this.noMatchPanel = noMatchPanel();
    this.compare =
        new DisabledReason(
            Buttons.of(Material2OutlinedMZ.SHOW_CHART, texts.get("runs.compare"), this::compare));
    this.uncheckButton =
        Buttons.icon(Material2AL.CLOSE, texts.get("runs.unchoose"), () -> rows.checkAll(false));
    setBar(
        List.of(count, checkedCount, uncheckButton),
        List.of(
            context
                .access()
                .onlyFor(
                    Route.SEARCH_SUBMIT,
                    Buttons.of(
                        Material2OutlinedMZ.TUNE,
                        texts.get("search.new"),
                        () -> context.navigation().open(PageName.SEARCH))),
            newTrainingButton(context)));
    build();
    bind();
    filters.show(tablePreferences.restore());
    SavedView saved =
        context.preferences().view(VIEW, SavedView.class, new SavedView("search", false));
    grouping.choose(saved.groupedBy());
    content.show(saved.charts());
    tools.setSelected(saved.charts() || !filters.filter().withProject(null).equals(RunFilter.ALL));
  }

  private void build() {
    actions.setText(texts.get("runs.actions"));
    actions.setId("runs-actions");
    actions.setMinWidth(MenuButton.USE_PREF_SIZE);
    ColumnCommands byColumn =
        new ColumnCommands(
            names, table, columns, filters, grouping, content, tools, this::savePreferences);
    table.enableHeadings(byColumn::items);
    Button chooser = new ColumnChooser(texts, () -> byColumn.choices(rows.matching())).button();
    Nodes.collapseIfHidden(uncheckButton);

    filters.getChildren().addAll(byColumn.filterMenu(), grouping.node(), content.button());
    Nodes.showWhile(filters, tools.selectedProperty());
    VBox bars =
        new VBox(
            8,
            LabelFactory.line(
                8,
                filters.projectChip(),
                actions,
                compare,
                LabelFactory.spacer(),
                mine,
                chooser,
                tools),
            filters);
    bars.getStyleClass().add("runs-bar");
    VBox.setVgrow(content, Priority.ALWAYS);
    node.getStyleClass().add("page");
    StyleSheets.addTo(node, "chart/chart.css", "page/run/run.css", "page/runs/runs.css");
    node.getChildren().addAll(bars, content);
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
    Buttons.fillOnShowing(actions, this::actionItems);
    mine.setOnAction(event -> show(context.snapshot()));
    table.enableRows(this::open, this::rowItems);
    table.addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);
    table
        .getSelectionModel()
        .getSelectedItems()
        .addListener((ListChangeListener<RunRow>) change -> selectionChanged());
    rows.checkChanges().addListener((o, before, now) -> selectionChanged());
    table.onSorted(() -> {
      savePreferences();
      content.update();
    });
    node.widthProperty()
        .addListener((o, before, now) -> content.arrange(now.doubleValue() >= WIDE));
    selectionChanged();
  }

  private void keyPressed(KeyEvent event) {
    Optional<RunRow> selected = Optional.ofNullable(table.getSelectionModel().getSelectedItem());
    KeyCode key = event.getCode();
    if (key == KeyCode.ENTER) {
      selected.ifPresent(this::open);
    } else if (key == KeyCode.DELETE) {
      menu.execute(
          RunCommand.REMOVE,
          selected
              .map(row -> rows.commandTargetsAt(row, table.selected()))
              .orElseGet(rows::checked));
    } else if (key == KeyCode.SPACE) {
      table.selected().forEach(row -> row.checked().set(!row.checked().get()));
    } else if ((key == KeyCode.RIGHT || key == KeyCode.LEFT) && selected.isPresent()) {
      RunGroup group = selected.get().entry().get().group();
      if (group == null || group.open() != (key == KeyCode.LEFT)) {
        return;
      }
      rows.toggle(selected.get());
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
    MenuItem importItem =
        Buttons.menuItem(
            texts.get("runs.import"), () -> commands.importRuns(node.getScene().getWindow()));
    importItem.setDisable(!context.access().refusal(Route.IMPORT).isEmpty());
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
    compare.show(Comparison.allows(runs) ? "" : texts.get("runs.compareReason", runs));
  }

  private void filter(RunFilter filter) {
    rows.filter(filter, names);
    rowsChanged();
    savePreferences();
  }

  private List<RunField> groupableFields() {
    List<RunField> facts = List.of(Fact.PROJECT, Fact.MODEL, Fact.DATASET);
    return Stream.concat(facts.stream(), RunField.differing(rows.matching()).stream()).toList();
  }

  private void group(RunGrouping next) {
    rows.group(next);
    rowsChanged();
    saveView();
  }

  private void rowsChanged() {
    columns.update(rows.matching(), rows.goals());
    int all = rows.runs().size();
    int matching = rows.matching().size();
    // No number is shown while the runs are not known yet.
    String total = all == 0 ? "" : texts.formats().integer(all);
    count.setText(all == matching ? total : texts.get("runs.count", all, matching));
    table.setPlaceholder(rows.runs().isEmpty() ? noRunsPanel : noMatchPanel);
    selectionChanged();
    content.update();
  }

  private void saveView() {
    context
        .preferences()
        .remember(VIEW, new SavedView(grouping.chosen().id(), content.areChartsShown()));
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
    boolean wasShort = rows.runs().size() <= LONG_LIST;
    Nodes.setShown(mine, snapshot.hasPeople());
    table.column(RunsTableColumns.OWNER).setVisible(snapshot.hasPeople());
    rows.show(mine.isSelected() ? snapshot.ownRuns() : snapshot.runs(), snapshot.searches());
    tools.setSelected(tools.isSelected() || (wasShort && rows.runs().size() > LONG_LIST));
    rowsChanged();
  }

  private void loadLabels() {
    context.start(
        BackgroundTask.unlisted(VIEW, progress -> new ModelApi(context.connection()).list())
            .onSuccess(models -> {
              labels.clear();
              models.forEach(model -> labels.put(model.runId(), model.labels()));
              table.refresh();
            })
            .orLog("The labels of the models are not shown"));
  }

  /** Selects a run if none is selected, so that Enter opens it. */
  @Override
  public void focus() {
    if (table.getSelectionModel().isEmpty()) {
      table.getSelectionModel().selectFirst();
    }
    table.requestFocus();
  }

  @Override
  public void onShown() {
    context.connection().snapshot().addListener(clusterListener);
    show(context.snapshot());
    content.setActive(true);
    loadLabels();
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
