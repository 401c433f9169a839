package io.trainyard.desktop.shared.model;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.ModelLabel;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.NameDialog;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.Translations;
import java.io.File;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** What leads from a model to a program: its files, its labels, and tokens. */
public final class ModelUseView extends ScrollPane {
  private final PageContext context;
  private final Translations texts;
  private final ModelApi api;
  private final SaveModelMenu save;
  private final Label size = LabelFactory.muted("");
  private final FlowPane labels = new FlowPane(8, 8);
  private final VBox ofModel = new VBox(16);
  private final Button remove;
  private final Selection selection = new Selection();
  private List<ModelRow> models = List.of();
  private String runId = "";
  private @Nullable String submittedBy;

  /** The dialog asks for the file to write, and returns null if the user cancels. */
  public ModelUseView(
      PageContext context, Function<FileChooser, @Nullable File> saveDialog, Runnable saveReport) {
    this.context = context;
    this.texts = context.texts();
    this.api = new ModelApi(context.connection());
    this.save = new SaveModelMenu(context, api, saveDialog);
    Button report =
        Buttons.of(Material2OutlinedAL.DESCRIPTION, texts.get("run.report"), saveReport);
    report.setId("run-report");
    Button tokens =
        Buttons.of(
            Material2MZ.VPN_KEY,
            texts.get("models.token.title") + "…",
            () -> PredictTokensView.open(context, getScene().getWindow(), models));
    remove = Buttons.of(Material2AL.DELETE_OUTLINE, texts.get("models.remove"), this::remove);
    ofModel
        .getChildren()
        .addAll(
            card(
                "models.use.file",
                LabelFactory.line(12, save, size, LabelFactory.spacer(), remove)),
            card("models.use.labels", labels),
            context.access().onlyFor(Route.TOKENS, card("models.use.programs", tokens)));
    setContent(new VBox(16, ofModel, card("models.use.report", report)));
    setFitToWidth(true);
  }

  private Node card(String key, Node controls) {
    return new TitledCard(
        texts.get(key), LabelFactory.wrapped(texts.get(key + ".hint"), "muted"), controls);
  }

  /** Shows a run that has succeeded. */
  public void show(RunView run) {
    selection.changed();
    runId = run.runId();
    submittedBy = run.submittedBy();
    save.show(run);
    size.setText(texts.modelNames().size(run));
    labels.getChildren().clear();
    ofModel.setDisable(true);
    change(texts.get("models.use.labels"), id -> {});
  }

  /** Loads the models afterwards, because a label can move from one to another. */
  private void change(String title, Consumer<String> call) {
    String id = runId;
    context.start(
        BackgroundTask.unlisted(
                title,
                progress -> {
                  call.accept(id);
                  return api.list();
                })
            .onSuccess(selection.<List<ModelView>>guardAnswer(this::showModels))
            .onFailure(failure -> context.notifications().failed(title, failure)));
  }

  private void showModels(List<ModelView> all) {
    // The example of a new token asks the first one.
    models =
        all.stream()
            .map(ModelRow::finished)
            .sorted(Comparator.comparing(model -> !model.runId().equals(runId)))
            .toList();
    Optional<ModelRow> own =
        models.stream().filter(model -> model.runId().equals(runId)).findFirst();
    ofModel.setDisable(own.isEmpty());
    if (own.isEmpty()) {
      size.setText(texts.get("models.use.removed"));
    }
    labels
        .getChildren()
        .setAll(
            own.stream().flatMap(model -> model.labels().stream()).map(this::removable).toList());
    String refusal =
        context
            .access()
            .refusal(Route.MODEL_REMOVE, own.map(ModelRow::name).orElse(""), submittedBy);
    Nodes.setShown(remove, refusal.isEmpty());
    labels
        .getChildren()
        .add(
            refusal.isEmpty()
                ? Buttons.of(Material2AL.ADD, texts.get("models.label"), this::label)
                : LabelFactory.caption(refusal));
  }

  private Node removable(String label) {
    String title = texts.get("models.unlabel", label);
    Button close =
        Buttons.icon(Material2AL.CLOSE, title, () -> change(title, id -> api.unlabel(id, label)));
    Nodes.setShown(close, context.access().refusal(Route.MODEL_UNLABEL, "", submittedBy).isEmpty());
    return LabelFactory.line(0, new StatePill(StatusTone.SUCCESS, label), close);
  }

  private void label() {
    String title = texts.get("models.labelYes");
    Consumer<String> typed =
        selection.guardAnswer(label -> change(title, id -> api.label(id, ModelLabel.check(label))));
    NameDialog.ask(this, texts, title, "production", text -> true).ifPresent(typed);
  }

  private void remove() {
    String title = texts.get("models.removeThis", models.isEmpty() ? "" : models.get(0).name());
    Runnable confirmed = selection.guardAction(() -> change(title, api::remove));
    String text = context.access().naming(Stream.of(submittedBy), texts.get("models.removeHint"));
    if (ConfirmationDialogs.ask(this, texts, title, text, texts.get("models.removeYes"))) {
      confirmed.run();
    }
  }
}
