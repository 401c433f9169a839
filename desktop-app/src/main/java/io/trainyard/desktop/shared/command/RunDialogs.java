package io.trainyard.desktop.shared.command;

import io.trainyard.client.Export;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.hyperparameter.ContinueFields;
import io.trainyard.desktop.control.hyperparameter.SettingCheck;
import io.trainyard.desktop.control.hyperparameter.SteeringFields;
import io.trainyard.desktop.shared.model.ForecastNotices;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Non-blocking dialogs for commands on runs. */
record RunDialogs(Translations texts) {
  private static final double WIDTH = 400;

  void confirm(@Nullable Window over, String title, String text, String yes, Runnable action) {
    // The ellipsis of the menu item announced this question.
    Dialog<ButtonType> dialog = dialog(over, title, yes.replace("…", ""));
    ConfirmationDialogs.preferNo(dialog);
    dialog.getDialogPane().setContent(LabelFactory.wrapped(text, "muted"));
    show(dialog, action);
  }

  /** Asks whether to end a run whose successor has just been started. */
  void offerToCancel(@Nullable Window over, Runnable cancel) {
    // Both runs have the same name.
    String title = texts.get("network.cancel");
    Dialog<ButtonType> dialog = dialog(over, title, texts.get(RunCommand.CANCEL.key()));
    dialog
        .getDialogPane()
        .getButtonTypes()
        .set(1, new ButtonType(texts.get("network.keep"), ButtonData.CANCEL_CLOSE));
    ConfirmationDialogs.preferNo(dialog);
    dialog.getDialogPane().setContent(LabelFactory.wrapped(texts.get("network.replaced"), "muted"));
    show(dialog, cancel);
  }

  private static void show(Dialog<ButtonType> dialog, Runnable onYes) {
    Node yes = dialog.getDialogPane().lookupButton(dialog.getDialogPane().getButtonTypes().get(0));
    yes.addEventHandler(ActionEvent.ACTION, event -> onYes.run());
    dialog.show();
  }

  /** Asks whether to include the datasets, and their ids and names. */
  void export(@Nullable Window over, String title, List<RunView> runs, Consumer<Export> then) {
    boolean forecasts = runs.stream().anyMatch(EstimateTexts::isForecast);
    boolean scripts = RunCommandExecutor.areScripts(runs);
    CheckBox withDatasets = new CheckBox(texts.get("runs.withDatasets"));
    Nodes.setShown(withDatasets, !scripts);
    CheckBox withIds = new CheckBox(texts.get("runs.withIds"));
    Nodes.setShown(withIds, !scripts);
    withIds.disableProperty().bind(withDatasets.selectedProperty().not());
    List<String> ids = runs.stream().map(RunView::runId).toList();
    Dialog<ButtonType> dialog = dialog(over, title, texts.get("runs.chooseFile"));
    dialog
        .getDialogPane()
        .setContent(
            new VBox(
                12,
                LabelFactory.wrapped(
                    texts.get(scripts ? "script.exportText" : "runs.exportText"), "muted"),
                ForecastNotices.historyWarning(texts, forecasts),
                withDatasets,
                withIds));
    show(
        dialog,
        () ->
            then.accept(
                new Export(
                    ids, List.of(), List.of(), withDatasets.isSelected(), withIds.isSelected())));
  }

  /** Asks for a new learning rate, a new number of epochs, or both. */
  void steer(@Nullable Window over, RunView run, Consumer<SteerRequest> then) {
    SteeringFields steering = new SteeringFields(texts, run);
    VBox fields =
        new VBox(
            6,
            label("training.rate"),
            steering.rate(),
            label("runs.epochsInAll"),
            steering.epochs(),
            steering.hint(),
            steering.anyway());
    String title = texts.get("runs.steerTitle", RunTexts.name(run));
    showForm(over, title, fields, steering::request, then)
        .disableProperty()
        .bind(steering.unusable());
  }

  /** Asks for the number of additional epochs and, if there is a choice, where to start. */
  void continueRun(@Nullable Window over, RunView run, Consumer<ContinueRequest> then) {
    int epochs =
        RunTexts.followsClock(run)
            ? TrainingSentences.plannedEpochs(run)
            : run.training().hyperparameters().epochs();
    ContinueFields input = new ContinueFields(texts, run, epochs);

    Label wrong = LabelFactory.wrapped("", "field-hint", "wrong");
    wrong
        .textProperty()
        .bind(
            input
                .epochs()
                .textProperty()
                .map(typed -> input.fault().map(fault -> fault.text(texts)).orElse("")));
    VBox fields = new VBox(6, label("runs.moreEpochs"), input.epochs(), wrong, input.fromBest());
    String title = texts.get("runs.continueTitle", RunTexts.name(run));
    showForm(over, title, fields, input::request, then)
        .disableProperty()
        .bind(wrong.textProperty().isNotEmpty());
  }

  void edit(@Nullable Window over, RunView run, Consumer<AnnotateRequest> then) {
    TextField name = new TextField(Objects.requireNonNullElse(run.name(), ""));
    TextField tags = new TextField(String.join(", ", run.tags()));
    TextArea notes = new TextArea(Objects.requireNonNullElse(run.notes(), ""));
    notes.setPrefRowCount(5);
    notes.setWrapText(true);
    KeyboardFocus.leaveOnTab(notes);
    String before = Objects.requireNonNullElse(run.project(), "");
    TextField project = new TextField(before);
    VBox fields =
        new VBox(
            6,
            label("training.name"),
            name,
            label("training.tags"),
            tags,
            label("runs.column.project"),
            project,
            label("runs.notes"),
            notes);
    showForm(
        over,
        texts.get("runs.editTitle", RunTexts.name(run)),
        fields,
        () ->
            new AnnotateRequest(
                name.getText().strip(),
                SettingCheck.tags(tags.getText()),
                notes.getText(),
                null,
                project.getText().equals(before) ? null : project.getText().strip()),
        then);
  }

  private Label label(String key) {
    return LabelFactory.of(texts.get(key), "field-label");
  }

  /**
   * Shows a dialog that stays open with an error while the input is invalid. Returns the button
   * that confirms.
   */
  private <T> Node showForm(
      @Nullable Window over, String title, VBox fields, Supplier<T> read, Consumer<T> then) {
    Dialog<ButtonType> dialog = dialog(over, title, texts.get("runs.apply"));
    Label wrong = LabelFactory.wrapped("", "field-hint", "wrong");
    fields.getChildren().add(wrong);
    fields.setPrefWidth(WIDTH);
    dialog.getDialogPane().setContent(fields);
    Node yes = dialog.getDialogPane().lookupButton(dialog.getDialogPane().getButtonTypes().get(0));
    yes.addEventFilter(
        ActionEvent.ACTION,
        event -> {
          try {
            then.accept(read.get());
          } catch (TrainyardException e) {
            wrong.setText(limitOf(e.problem()));
            event.consume();
          }
        });
    Node first = fields.lookup(".text-field");
    dialog.setOnShown(event -> first.requestFocus());
    dialog.show();
    return yes;
  }

  /** What the field that the problem names may contain. */
  private String limitOf(Problem problem) {
    return texts
        .find("training.fault." + problem.field())
        .orElseGet(() -> FailureMessage.happened(texts, problem));
  }

  private Dialog<ButtonType> dialog(@Nullable Window over, String title, String yes) {
    Dialog<ButtonType> dialog = new Dialog<>();
    if (over != null) {
      dialog.initOwner(over);
      dialog.getDialogPane().getStylesheets().setAll(over.getScene().getStylesheets());
    }
    dialog.setTitle(title);
    dialog.setHeaderText(title);
    dialog.getDialogPane().setPrefWidth(WIDTH);
    dialog
        .getDialogPane()
        .getButtonTypes()
        .addAll(
            new ButtonType(yes, ButtonData.OK_DONE),
            new ButtonType(texts.get("runs.no"), ButtonData.CANCEL_CLOSE));
    return dialog;
  }
}
