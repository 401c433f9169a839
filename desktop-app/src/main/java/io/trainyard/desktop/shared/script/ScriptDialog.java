package io.trainyard.desktop.shared.script;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.team.Person;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ErrorMark;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The form that starts a dropped script, or that of an earlier run. For the JavaFX thread. */
public final class ScriptDialog {
  private final PageContext context;
  private final Translations texts;
  private final @Nullable Window over;
  private final ScriptViewModel model;
  private final TaskDialog dialog;
  private final Label where = LabelFactory.wrapped("", "field-hint");
  private final BooleanProperty nobodyAllows = new SimpleBooleanProperty();
  private final BooleanProperty idle = new SimpleBooleanProperty();
  private @Nullable ScriptComputers computers;

  private ScriptDialog(PageContext context, @Nullable Window over, ScriptDraft draft) {
    this.context = context;
    this.texts = context.texts();
    this.over = over;
    model = new ScriptViewModel(context, draft);
    String title =
        draft.from() == null
            ? texts.get("script.form.title", model.file())
            : texts.get("script.form.again", RunTexts.name(draft.from()));
    dialog = new TaskDialog(context, over, title);
    dialog.add(
        commandField(), folderField(), dataField(), gpusField(), new RanksField(texts, model));
    BooleanBinding ready = model.ready().and(idle);
    dialog.button("script.form.search", ButtonData.OTHER, ready, () -> ifAllowed(this::search));
    dialog
        .button("script.form.run", ButtonData.OK_DONE, ready, () -> ifAllowed(this::run))
        .getStyleClass()
        .add("primary");
    findComputers();
  }

  /** Opens the form if a script is among the dropped files, and else passes them on as data. */
  public static void start(
      PageContext context, @Nullable Window over, List<Path> dropped, Runnable asData) {
    Consumer<ScriptDraft> open =
        draft -> {
          TaskDialog dialog = new ScriptDialog(context, over, draft).dialog;
          if (!dropped.stream().allMatch(DroppedScript::isPython)) {
            // A dataset may come with the script that has made it.
            Runnable instead =
                () -> {
                  dialog.close();
                  asData.run();
                };
            dialog.button(
                "script.form.asData", ButtonData.LEFT, new SimpleBooleanProperty(true), instead);
          }
          dialog.show();
        };
    context.start(
        BackgroundTask.unlisted("script", _ -> DroppedScript.among(dropped))
            .onSuccess(found -> found.ifPresentOrElse(open, asData))
            // The page Data says why a folder cannot be read.
            .onFailure(_ -> asData.run()));
  }

  public static void again(PageContext context, @Nullable Window over, RunView run) {
    new ScriptDialog(context, over, ScriptDraft.of(run)).dialog.show();
  }

  /** Without the run's files or a computer that allows it, the form asks for them first. */
  public static void search(PageContext context, @Nullable Window over, RunView run) {
    ScriptDraft draft = ScriptDraft.of(run);
    Person me = context.snapshot().me();
    boolean local = context.usesLocalCluster();
    context.run(
        context.texts().get("script.form.search"),
        _ -> ScriptComputers.find(context, me.name(), local),
        found -> {
          if (draft.reusesFiles(me) && !found.names().isEmpty()) {
            ScriptSearchDialog.show(context, over, draft);
          } else {
            again(context, over, run);
          }
        });
  }

  private void search() {
    dialog.close();
    ScriptSearchDialog.show(context, over, model.draft());
  }

  private void run() {
    dialog.submit(model.submission(), context::openNewRun);
  }

  private void ifAllowed(Runnable action) {
    if (nobodyAllows.get() && context.usesLocalCluster()) {
      Runnable then =
          () -> {
            if (dialog.isShowing()) {
              findComputers();
              action.run();
            }
          };
      // A double click must not ask twice, and then start two runs.
      idle.set(false);
      ScriptPermissionDialog.show(context, dialog.window(), /* proposeOwn= */ true, then)
          .onEnd(() -> idle.set(true));
    } else {
      action.run();
    }
  }

  private Node commandField() {
    TextField line = new TextField();
    line.textProperty().bindBidirectional(model.command);
    line.getStyleClass().add("mono");
    FormField field = new FormField("script-command", texts.get("script.form.command"), line);
    Stream.<Observable>of(model.command, model.options, model.filesNote, model.workers, model.gpus)
        .forEach(
            part -> part.subscribe(() -> field.show(model.commandProblem(), model.options.get())));
    field.show(model.commandProblem(), model.options.get());
    dialog.setOnShown(_ ->
        context
            .tasks()
            .ui()
            .execute(() -> {
              line.requestFocus();
              line.end();
            }));
    return field;
  }

  private Node folderField() {
    Label note = LabelFactory.wrapped("", "field-hint");
    Node row =
        pathRow(
            "script.form.folder",
            model.folder,
            texts.get("script.form.noneChosen"),
            model::chooseFolder);
    Runnable show =
        () -> {
          var problem = Optional.of(model.filesProblem.get()).filter(text -> !text.isEmpty());
          ErrorMark.show(row, note, problem, model.filesNote.get());
        };
    Stream.of(model.filesNote, model.filesProblem).forEach(part -> part.subscribe(_ -> show.run()));
    CheckBox only = new CheckBox(texts.get("script.form.onlyFile", model.file()));
    only.setMnemonicParsing(false);
    only.selectedProperty().bindBidirectional(model.onlyFile);
    Nodes.showWhile(only, model.folder.isNotNull());
    return new VBox(5, label("script.form.folder"), row, only, note);
  }

  private Node dataField() {
    HBox row =
        pathRow(
            "script.form.data",
            model.data,
            texts.get("script.form.noData"),
            chosen -> model.data.set(DroppedScript.real(chosen)));
    Button remove = Buttons.of(texts.get("script.form.remove"), () -> model.data.set(null));
    Nodes.showWhile(remove, model.data.isNotNull());
    row.getChildren().add(remove);
    Label note = LabelFactory.optional("field-hint");
    note.textProperty().bind(model.dataNote);
    VBox field = new VBox(5, label("script.form.data"), row, note);
    Nodes.showWhile(field, model.folder.isNotNull());
    return field;
  }

  private HBox pathRow(
      String key, ObjectProperty<@Nullable Path> path, String prompt, Consumer<Path> chosen) {
    TextField shown = new TextField();
    shown.setEditable(false);
    shown.setFocusTraversable(false);
    shown.setPromptText(prompt);
    shown.setAccessibleText(texts.get(key));
    shown.textProperty().bind(path.map(String::valueOf).orElse(""));
    Nodes.fillWidth(shown);
    Runnable choose =
        () ->
            Optional.ofNullable(FileChoosers.folder(texts.get(key), dialog.window()))
                .ifPresent(folder -> chosen.accept(folder.toPath()));
    return LabelFactory.line(8, shown, Buttons.of(texts.get("script.form.choose"), choose));
  }

  private Node gpusField() {
    ComboBox<Integer> count = new ComboBox<>();
    count.getItems().setAll(IntStream.rangeClosed(0, ScriptLimits.MAX_GPUS).boxed().toList());
    count.valueProperty().bindBidirectional(model.gpus);
    count.disableProperty().bind(model.folder.isNull());
    count.setAccessibleText(texts.get("script.form.gpus"));
    count.setMinWidth(Region.USE_PREF_SIZE);
    model.gpus.subscribe(_ -> showComputers());
    return new VBox(5, label("script.form.gpus"), LabelFactory.line(12, count, where));
  }

  private Label label(String key) {
    return LabelFactory.of(texts.get(key), "field-label");
  }

  private void findComputers() {
    String me = context.snapshot().me().name();
    boolean local = context.usesLocalCluster();
    context
        .start(
            BackgroundTask.unlisted("computers", _ -> ScriptComputers.find(context, me, local))
                .onSuccess(found -> {
                  computers = found;
                  nobodyAllows.set(found.names().isEmpty());
                  showComputers();
                })
                .onFailure(e -> where.setText(FailureMessage.of(texts, e).happened())))
        .onEnd(() -> idle.set(true));
  }

  private void showComputers() {
    if (computers == null) {
      return;
    } else if (computers.names().isEmpty()) {
      where.setText(
          texts.get(context.usesLocalCluster() ? "script.form.ask" : "script.form.waits"));
    } else if (model.gpus.get() > computers.mostGpus()) {
      where.setText(texts.get("script.form.fewGpus", computers.mostGpus()));
    } else {
      String names = ScriptViewModel.some(computers.names(), 5);
      where.setText(texts.get("script.form.where", names, computers.mostGpus()));
    }
  }
}
