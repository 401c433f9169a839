package io.trainyard.desktop.shared.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ResumeRequest;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.CodeLine;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Starts a script that has ended again, with its files, as a further attempt of its run. */
public final class ResumeDialog {
  private static final int MAX_NAMED = 8;

  private final PageContext context;
  private final Translations texts;
  private final RunView run;
  private final ScriptView script;
  private final TaskDialog dialog;
  private final TextField arguments = new TextField();
  private final ComboBox<Start> start = new ComboBox<>();

  /** An attempt whose files the script can start with; null stands for the last. */
  private record Start(@Nullable Integer attempt, String title, List<ScriptFile> files) {
    @Override
    public String toString() {
      return title;
    }
  }

  private ResumeDialog(PageContext context, @Nullable Window over, RunView run) {
    this.context = context;
    this.texts = context.texts();
    this.run = run;
    script = Objects.requireNonNull(run.script());
    dialog = new TaskDialog(context, over, texts.get("script.resume.title", RunTexts.name(run)));
    if (script.spec().job() == null) {
      showCommand();
    } else {
      showForm();
    }
  }

  public static void show(PageContext context, @Nullable Window over, String runId) {
    context.run(
        context.texts().get("script.resume.go"),
        _ -> ScriptSender.withFiles(context, runId),
        whole -> new ResumeDialog(context, over, whole).dialog.show());
  }

  /** The window never runs a command that has come from the cluster. */
  private void showCommand() {
    String command =
        "trainyard run --resume "
            + run.runId()
            + " -- "
            + CommandWords.join(script.spec().command());
    dialog.add(
        LabelFactory.wrapped(texts.get("script.resume.local"), "muted"),
        new CodeLine(texts, Words.safe(command)));
  }

  private void showForm() {
    List<String> submitted = script.submittedCommand();
    arguments.setText(CommandWords.join(script.addedArguments()));
    arguments.getStyleClass().add("mono");
    var further =
        new FormField("resume-arguments", texts.get("script.resume.arguments"), arguments);
    further.show(Optional.empty(), texts.get("script.resume.arguments.hint"));
    dialog.add(
        LabelFactory.wrapped(texts.get("script.resume.text"), "muted"),
        new CodeLine(texts, Words.safe(CommandWords.join(submitted))),
        further,
        startField());
    dialog
        .button(
            "script.resume.go", ButtonData.OK_DONE, new SimpleBooleanProperty(true), this::resume)
        .getStyleClass()
        .add("primary");
    dialog.setOnShown(_ -> context.tasks().ui().execute(arguments::requestFocus));
  }

  private Node startField() {
    start.getItems().add(new Start(null, texts.get("script.resume.last"), script.files()));
    for (Resumption.Earlier earlier : script.earlier().reversed()) {
      String title = texts.get("script.resume.earlier", earlier.attempt());
      start.getItems().add(new Start(earlier.attempt(), title, earlier.files()));
    }
    start.getSelectionModel().selectFirst();
    var field = new FormField("resume-start", texts.get("script.resume.files"), start);
    start.valueProperty().subscribe(chosen -> field.show(Optional.empty(), describe(chosen)));
    return field;
  }

  private String describe(Start chosen) {
    List<String> names =
        chosen.files().stream().filter(file -> !file.describesRun()).map(ScriptFile::name).toList();
    Optional<Resumption.Earlier> dropped =
        Resumption.pushedOut(script.earlier(), script.files(), chosen.attempt());
    return (names.isEmpty()
            ? texts.get("script.resume.noFiles")
            : ScriptViewModel.some(names, MAX_NAMED))
        + dropped.map(it -> "\n" + texts.get("script.resume.drops", it.attempt())).orElse("");
  }

  private void resume() {
    List<String> words = CommandWords.split(arguments.getText());
    // Unchanged arguments keep their secrets.
    var request =
        new ResumeRequest(
            words.equals(script.addedArguments()) ? null : words, start.getValue().attempt());
    dialog.submit(
        progress -> ScriptSender.resume(context, run.runId(), request, progress),
        context::openNewRun);
  }
}
