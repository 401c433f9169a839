package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.team.Person;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.TableColumns;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.shared.runs.RunEntry;
import io.trainyard.desktop.shared.runs.RunEntryTexts;
import io.trainyard.desktop.shared.runs.RunGroup;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import org.jspecify.annotations.Nullable;

/**
 * The columns of the runs table. Cells show formatted text; sorting uses the values. The row of a
 * group shows the score of its best run, and other values as {@link RunEntry#runFor} says.
 */
final class RunsTableColumns {
  /** The column with the colours of the charts, which the page shows together with them. */
  static final String CURVES = "curves";

  static final String NAME = "run";
  static final String OWNER = "owner";
  static final double NAME_WIDTH = 270;

  /** This is wide enough for each state in each language. */
  private static final double STATE_WIDTH = 126;

  /** This is wide enough for "12 min 34 s". */
  private static final int DURATION_WIDTH = 108;

  /** The id under which saved settings know the column of the expected score. */
  static final String SCORE = "accuracy";

  private final PageContext context;
  private final Translations texts;
  private final LocalFormats formats;
  private final RunEntryTexts entryTexts;
  private final RunRows rows;
  private final RunCurves curves;
  private final ChartedRuns charted;

  RunsTableColumns(PageContext context, RunRows rows, RunCurves curves, ChartedRuns charted) {
    this.context = context;
    this.texts = context.texts();
    this.formats = texts.formats();
    this.entryTexts = new RunEntryTexts(texts);
    this.rows = rows;
    this.curves = curves;
    this.charted = charted;
  }

  /** All columns, including those hidden by default. The map has the labels of the runs' models. */
  List<TableColumn<RunRow, ?>> all(Map<String, List<String>> labels) {
    List<TableColumn<RunRow, ?>> columns = new ArrayList<>();
    columns.add(check());
    columns.add(hidden(curveToggle()));
    columns.add(name());
    columns.add(hidden(common(OWNER, 96, run -> Person.nameOf(run.submittedBy()), "")));
    columns.add(state());
    columns.add(score());
    columns.add(lossCurve());
    columns.add(progress());
    columns.add(common("model", 160, texts.modelNames()::of, ""));
    columns.add(common("dataset", 140, this::dataset, ""));
    columns.add(
        common(
            "labels",
            100,
            run -> String.join(", ", labels.getOrDefault(run.runId(), List.of())),
            ""));
    columns.add(hidden(common("worker", 84, run -> orDash(run.worker()), "")));
    columns.add(hidden(common("tags", 120, run -> String.join(", ", run.tags()), "muted")));
    columns.add(hidden(common("notes", 180, run -> orDash(run.notes()), "muted")));
    columns.add(hidden(text("why", 220, this::reason, "muted")));
    columns.add(
        hidden(
            number(
                "priority",
                76,
                entry -> entry.run().priority(),
                entry -> String.valueOf(entry.run().priority()))));
    columns.add(
        number(
            "submitted",
            175,
            entry -> entry.runs().get(0).submittedAt().toEpochMilli(),
            entry -> formats.dayAndTime(entry.runs().get(0).submittedAt())));
    columns.add(duration());
    for (Fact fact : Fact.values()) {
      String id = Map.of(Fact.NAME, NAME, Fact.SCORE, SCORE).getOrDefault(fact, fact.id());
      columns.stream()
          .filter(column -> column.getId().equals(id))
          .forEach(column -> column.setUserData(fact));
    }
    return columns;
  }

  /** A column for a setting, a metric or the project. */
  RunColumn of(RunField field) {
    FieldTexts names = FieldTexts.of(context);
    RunColumn column =
        new RunColumn(entry -> SortValue.of(entry.runFor(field).map(field::keyOf).orElse(null)));
    column.setUserData(field);
    titled(
        column,
        field.id(),
        HyperparameterTexts.brief(names.label(field)),
        field == Fact.PROJECT ? 120 : 104);
    if (field == Fact.PROJECT) {
      column.setCellFactory(ignored ->
          new TextCell(entry -> RunEntryTexts.common(entry, run -> names.text(field, run)), ""));
    } else {
      numeric(
          column,
          entry ->
              entry.runFor(field).map(run -> names.brief(field, run)).orElse(LocalFormats.NONE));
    }
    return column;
  }

  private TableColumn<RunRow, RunEntry> score() {
    EstimateTexts scores = new EstimateTexts(texts);
    RunColumn column = new RunColumn(entry -> SortValue.ofScore(scoreOf(entry.run())));
    return numeric(
        titled(column, SCORE, scores.heading(), 150),
        entry -> scores.figure(entry.run(), entry.conclusion()));
  }

  private @Nullable Score scoreOf(RunView run) {
    return run.script() == null ? rows.shared().score(run) : run.script().summary().score();
  }

  /** Steps are sorted after all percentages. */
  private TableColumn<RunRow, RunEntry> progress() {
    return number(
        "progress",
        98,
        entry -> {
          ScriptView script = entry.group() == null ? entry.run().script() : null;
          return script == null ? entryTexts.progress(entry) : 2.0 + script.summary().step();
        },
        entryTexts::progressText);
  }

  private TableColumn<RunRow, ?> duration() {
    TableColumn<RunRow, ?> column = number("took", DURATION_WIDTH, this::millis, this::took);
    column.setMinWidth(DURATION_WIDTH);
    return column;
  }

  private static <T> TableColumn<RunRow, T> hidden(TableColumn<RunRow, T> column) {
    column.setVisible(false);
    return column;
  }

  private static <T> TableColumn<RunRow, T> fixed(String id, double width) {
    TableColumn<RunRow, T> column = new TableColumn<>("");
    column.setId(id);
    column.setSortable(false);
    column.setReorderable(false);
    column.setResizable(false);
    column.setPrefWidth(width);
    return column;
  }

  private TableColumn<RunRow, RunRow> check() {
    TableColumn<RunRow, RunRow> column = fixed("check", 38);
    column.setGraphic(new CheckAllBox(rows, texts.get("runs.chooseAll")));
    column.setCellValueFactory(cell -> Bindings.createObjectBinding(cell::getValue));
    column.setCellFactory(ignored -> new CheckCell(texts.get("runs.choose")));
    return column;
  }

  private TableColumn<RunRow, RunEntry> curveToggle() {
    TableColumn<RunRow, RunEntry> column = fixed(CURVES, 34);
    column.setCellValueFactory(cell -> cell.getValue().entry());
    column.setCellFactory(ignored -> new CurveToggleCell(texts, context.activeTheme(), charted));
    return column;
  }

  private TableColumn<RunRow, RunEntry> name() {
    TableColumn<RunRow, RunEntry> column = text(NAME, NAME_WIDTH, entryTexts::title, "strong");
    column.setCellFactory(ignored -> new RunNameCell(entryTexts, rows::toggle));
    return column;
  }

  @SuppressWarnings("EnumOrdinal") // The states are declared in the order of a run's life.
  private TableColumn<RunRow, RunEntry> state() {
    TableColumn<RunRow, RunEntry> column =
        sortable(
            "state",
            STATE_WIDTH,
            entry -> new SortValue(entry.run().state().ordinal(), null, displayedState(entry)));
    column.setMinWidth(STATE_WIDTH);
    column.setCellFactory(ignored -> new StateCell());
    return column;
  }

  /** Returns the second sort key, which keeps equal states together. */
  private static String displayedState(RunEntry entry) {
    RunGroup group = entry.group();
    if (group == null) {
      return DisplayedState.of(entry.run()).name();
    }
    SearchView search = group.search();
    return search == null ? "" : search.state().name();
  }

  private TableColumn<RunRow, RunEntry> lossCurve() {
    TableColumn<RunRow, RunEntry> column =
        titled(new TableColumn<>(), "lossCurve", texts.get("runs.column.lossCurve"), 84);
    column.setSortable(false);
    column.setCellValueFactory(cell -> cell.getValue().entry());
    column.setCellFactory(ignored -> new LossCurveCell(curves));
    return column;
  }

  /** A text that the row of a group shows only if all its runs have it. */
  private TableColumn<RunRow, RunEntry> common(
      String id, double width, Function<RunView, String> text, String style) {
    return text(id, width, entry -> RunEntryTexts.common(entry, text), style);
  }

  private TableColumn<RunRow, RunEntry> text(
      String id, double width, Function<RunEntry, String> text, String style) {
    TableColumn<RunRow, RunEntry> column =
        sortable(id, width, entry -> SortValue.ofText(text.apply(entry)));
    column.setCellFactory(ignored -> new TextCell(text, style));
    return column;
  }

  private TableColumn<RunRow, RunEntry> number(
      String id,
      double width,
      Function<RunEntry, ? extends Number> value,
      Function<RunEntry, String> text) {
    return numeric(
        sortable(id, width, entry -> SortValue.ofNumber(value.apply(entry).doubleValue())), text);
  }

  private static TableColumn<RunRow, RunEntry> numeric(
      TableColumn<RunRow, RunEntry> column, Function<RunEntry, String> text) {
    column.getStyleClass().add("right");
    column.setCellFactory(ignored -> new TextCell(text, "number"));
    return column;
  }

  private TableColumn<RunRow, RunEntry> sortable(
      String id, double width, Function<RunEntry, SortValue> value) {
    return titled(new RunColumn(value), id, texts.get("runs.column." + id), width);
  }

  private static TableColumn<RunRow, RunEntry> titled(
      TableColumn<RunRow, RunEntry> column, String id, String title, double width) {
    column.setText(title);
    column.setId(id);
    column.setPrefWidth(width);
    TableColumns.showHeadingInFull(column);
    return column;
  }

  private String dataset(RunView run) {
    return orDash(context.snapshot().datasets().of(run));
  }

  private String reason(RunEntry entry) {
    RunGroup group = entry.group();
    if (group == null) {
      return ReasonTexts.of(texts, entry.run());
    }
    SearchView search = group.search();
    return search == null ? LocalFormats.NONE : ReasonTexts.of(texts, search);
  }

  /** The duration up to the last poll, because the values must not change while they are sorted. */
  private double millis(RunEntry entry) {
    return entryTexts.duration(entry, context.snapshot().at()).map(Duration::toMillis).orElse(-1L);
  }

  private String took(RunEntry entry) {
    return entryTexts
        .duration(entry, context.clock().instant())
        .map(formats::duration)
        .orElse(LocalFormats.NONE);
  }

  private static String orDash(@Nullable String text) {
    return text == null ? LocalFormats.NONE : text.lines().findFirst().orElse(LocalFormats.NONE);
  }

  private static final class TextCell extends TableCell<RunRow, RunEntry> {
    private final Function<RunEntry, String> format;

    TextCell(Function<RunEntry, String> text, String style) {
      this.format = text;
      if (!style.isEmpty()) {
        getStyleClass().add(style);
      }
    }

    @Override
    protected void updateItem(@Nullable RunEntry entry, boolean empty) {
      super.updateItem(entry, empty);
      setText(entry == null || empty ? null : format.apply(entry));
    }
  }

  private final class StateCell extends TableCell<RunRow, RunEntry> {
    private final StatePill pill = new StatePill();

    @Override
    protected void updateItem(@Nullable RunEntry entry, boolean empty) {
      super.updateItem(entry, empty);
      String word = entry == null || empty ? "" : entryTexts.state(entry);
      setGraphic(word.isEmpty() ? null : pill);
      if (entry != null && !word.isEmpty()) {
        entryTexts.showState(entry, pill);
      }
    }
  }

  private static final class CheckCell extends TableCell<RunRow, RunRow> {
    private final CheckBox box = new CheckBox();
    private @Nullable RunRow bound;

    CheckCell(String meaning) {
      box.setAccessibleText(meaning);
    }

    @Override
    protected void updateItem(@Nullable RunRow row, boolean empty) {
      super.updateItem(row, empty);
      if (bound != null) {
        box.selectedProperty().unbindBidirectional(bound.checked());
        bound = null;
      }
      if (row == null || empty) {
        setGraphic(null);
      } else {
        box.selectedProperty().bindBidirectional(row.checked());
        bound = row;
        setGraphic(box);
      }
    }
  }
}
