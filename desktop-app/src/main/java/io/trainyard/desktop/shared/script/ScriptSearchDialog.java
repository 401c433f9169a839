package io.trainyard.desktop.shared.script;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Asks which arguments of a script to vary and what to optimise, and starts the search. */
public final class ScriptSearchDialog {
  private static final double DIRECTION_WIDTH = 200;
  private static final double ROW_HEIGHT = 40;
  private static final int VISIBLE_ROWS = 8;
  private static final double WIDTH = 900;
  private static final int COLUMNS = 2;
  private static final String AUTOMATIC_LOSS = "auto/loss";

  private final PageContext context;
  private final Translations texts;
  private final ScriptDraft draft;
  private final TaskDialog dialog;
  private final GridPane grid = new GridPane(12, 6);
  private final Map<CheckBox, TextField> rows = new LinkedHashMap<>();
  private final TextField otherOption = new TextField();
  private final TextField otherValues = new TextField();
  private final ComboBox<String> metric = new ComboBox<>();
  private final ComboBox<String> direction = new ComboBox<>();
  private final TextField runs = new TextField();
  private final TextField epochs = new TextField();
  private final TextField minutes = new TextField();
  private final Label problem = LabelFactory.optional("field-hint", "wrong");

  ScriptSearchDialog(PageContext context, @Nullable Window over, ScriptDraft draft) {
    this.context = context;
    this.texts = context.texts();
    this.draft = draft;
    this.dialog = new TaskDialog(context, over, texts.get("search.script.title"));
  }

  public static void show(PageContext context, @Nullable Window over, ScriptDraft draft) {
    context.run(
        context.texts().get("search.script.title"),
        _ -> ScriptArguments.of(draft),
        arguments -> new ScriptSearchDialog(context, over, draft).show(arguments));
  }

  private void show(List<ScriptArgument> arguments) {
    Label command = LabelFactory.of(CommandWords.join(draft.command()), "mono");
    Label hint = LabelFactory.wrapped(texts.get("search.script.hint"), "muted");
    Nodes.fixWidth(dialog.getDialogPane(), WIDTH);
    dialog.add(command, hint, arguments(arguments), goal(), limits(), problem);
    dialog.button(
        "search.start",
        ButtonData.OK_DONE,
        metric.getEditor().textProperty().isNotEmpty(),
        this::start);
    dialog.show();
    rows.values().stream().findFirst().orElse(otherOption).requestFocus();
  }

  private ScrollPane arguments(List<ScriptArgument> arguments) {
    for (ScriptArgument argument : arguments) {
      CheckBox tick = new CheckBox(argument.option());
      tick.setMnemonicParsing(false);
      TextField values = new TextField();
      values.textProperty().addListener((_, _, text) -> tick.setSelected(!text.isBlank()));
      values.setAccessibleText(texts.get("search.valuesOf", argument.option()));
      values.setPromptText(
          argument.value() == null ? "" : texts.get("search.script.now", argument.value()));
      rows.put(tick, values);
      addRow(tick, values);
    }
    otherOption.setPromptText(texts.get("search.script.other"));
    otherOption.setAccessibleText(otherOption.getPromptText());
    otherValues.setAccessibleText(texts.get("search.valuesOf", otherOption.getPromptText()));
    addRow(otherOption, otherValues);
    grid.setPadding(new Insets(2, 8, 2, 2));
    ScrollPane pane = Nodes.scrolling(grid);
    pane.setMinHeight(Region.USE_PREF_SIZE); // A dialog would shrink it before anything else.
    pane.setPrefViewportHeight(ROW_HEIGHT * Math.min(VISIBLE_ROWS, grid.getRowCount()));
    return pane;
  }

  private void addRow(Node option, TextField values) {
    int place = grid.getChildren().size() / 2;
    values.setId("search-values-" + place);
    GridPane.setHgrow(values, Priority.ALWAYS);
    grid.addRow(place / COLUMNS, option, values);
  }

  private Node goal() {
    List<String> names = ScriptSearchDraft.metrics(draft, context.snapshot().runs());
    metric.setEditable(true);
    metric.getItems().setAll(names.isEmpty() ? List.of(AUTOMATIC_LOSS) : names);
    direction
        .getItems()
        .setAll(texts.get("search.script.highest"), texts.get("search.script.lowest"));
    direction.getSelectionModel().selectFirst();
    metric
        .getEditor()
        .textProperty()
        .addListener((_, _, name) ->
            direction.getSelectionModel().select(LoggedNames.lowerIsBetter(name) ? 1 : 0));
    metric.setPromptText(texts.get("search.script.noMetric"));
    metric.setValue(
        Optional.ofNullable(LoggedNames.validationAccuracy(names))
            .or(() -> names.stream().filter(LoggedNames::isHeldOut).findFirst())
            .orElse(null));
    FormField name = field("metric", metric);
    name.show(Optional.empty(), names.isEmpty() ? texts.get("search.script.mustLog") : "");
    FormField best = field("direction", direction);
    Nodes.fixWidth(best, DIRECTION_WIDTH);
    return new HBox(12, name, best);
  }

  private Node limits() {
    runs.setPromptText(texts.get("search.runs.hint.random", SearchRequest.DEFAULT_RUNS));
    epochs.setPromptText(texts.get("search.name.hint"));
    minutes.setPromptText(texts.get("search.minutes.hint"));
    return new VBox(
        5,
        new HBox(12, field("runs", runs), field("epochs", epochs), field("minutes", minutes)),
        LabelFactory.wrapped(texts.get("search.script.epochs.hint"), "field-hint"));
  }

  private FormField field(String key, Control control) {
    FormField field = new FormField("search-" + key, texts.get("search.script." + key), control);
    Nodes.fillWidth(field);
    return field;
  }

  private void start() {
    problem.setText("");
    try {
      entered().ifPresent(this::send);
    } catch (TrainyardException e) {
      problem.setText(FailureMessage.happened(texts, e.problem()));
    }
  }

  private Optional<ScriptSearchDraft> entered() {
    String name = metric.getEditor().getText().strip();
    if (!Stream.of(runs, epochs, minutes)
        .allMatch(it -> it.getText().strip().matches("([1-9]\\d{0,8})?"))) {
      problem.setText(texts.get("search.script.noNumber"));
      return Optional.empty();
    }
    Map<String, String> varied = new LinkedHashMap<>();
    rows.forEach((tick, values) -> {
      if (tick.isSelected()) {
        varied.put(tick.getText(), values.getText());
      }
    });
    if (!(otherOption.getText() + otherValues.getText()).isBlank()) {
      varied.put(otherOption.getText().strip(), otherValues.getText());
    }
    var goal = new SearchGoal(name, direction.getSelectionModel().isSelected(0), number(epochs));
    return Optional.of(new ScriptSearchDraft(draft, varied, goal, number(runs), number(minutes)));
  }

  private static @Nullable Integer number(TextField field) {
    return field.getText().isBlank() ? null : Integer.valueOf(field.getText().strip());
  }

  private void send(ScriptSearchDraft search) {
    search.check();
    dialog.submit(
        progress -> ScriptSender.search(context, search, text -> progress.report(-1, text)),
        this::open);
  }

  private void open(SearchView search) {
    context.connection().refresh();
    context.navigation().openSearch(search.searchId());
  }
}
