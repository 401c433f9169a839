package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel.ControlError;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.RunStarter;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2MZ;

/** What training will do and why, and the button that starts it. Stays below the page. */
final class TrainBar extends VBox {
  private final PageContext context;
  private final Translations texts;
  private final UploadPreviewViewModel preview;
  private final Label model = LabelFactory.wrapped("", "card-title");
  private final Label plan = LabelFactory.wrapped("", "muted");
  private final Hyperlink why = new Hyperlink();
  private final Label reason = LabelFactory.wrapped("", "caption");
  private final Label error = LabelFactory.optional("danger-text");
  private final Button quick = Buttons.withId("quick-run", "", () -> train(TimeText.QUICK));
  private final Button best = Buttons.withId("best-run", "", () -> train(TimeText.BEST));
  private final BooleanProperty submitting = new SimpleBooleanProperty();
  private final Selection selection = new Selection();
  private @Nullable DatasetEntry entry;
  private @Nullable Object askedFor;
  private @Nullable TrainingPlan answer;
  private @Nullable String failedFor;

  TrainBar(PageContext context, UploadPreviewViewModel preview) {
    this.context = context;
    this.texts = context.texts();
    this.preview = preview;
    Button train =
        Buttons.primary(Material2MZ.PLAY_ARROW, texts.get("training.start"), this::train);
    train.setId("train");
    Button other =
        Buttons.withId(
            "other-model",
            texts.get("datasets.otherModel"),
            () -> whenSaved(this::nameInForm, context.navigation()::trainOn));
    Nodes.collapseIfHidden(quick, best);
    Stream.of(train, quick, best, other)
        .forEach(button -> button.disableProperty().bind(preview.saving().or(submitting)));
    model.setId("recommended-model");
    Nodes.fillWidth(model);
    VBox sentences = new VBox(6, model, explanation(), reason);
    Nodes.fillWidth(sentences);
    // The bar grows upwards with its sentences, so only its lower edge stays under the pointer.
    quick.setMaxWidth(Double.MAX_VALUE);
    best.setMaxWidth(Double.MAX_VALUE);
    VBox buttons = new VBox(8, quick, best, new HBox(8, other, train));
    buttons.setAlignment(Pos.BOTTOM_RIGHT);
    buttons.setMinWidth(USE_PREF_SIZE);
    HBox.setHgrow(train, Priority.ALWAYS);
    train.setMaxWidth(Double.MAX_VALUE);
    HBox line = new HBox(8, sentences, buttons);
    line.setAlignment(Pos.BOTTOM_LEFT);
    sentences.setAlignment(Pos.CENTER_LEFT);
    getChildren().addAll(error, line);
    preview.name().addListener((o, before, now) -> showPlan());
    getStyleClass().addAll("card", "train-bar");
    setMinHeight(USE_PREF_SIZE);
    Nodes.collapseIfHidden(this);
    preview.error().addListener((o, before, now) -> showError());
  }

  private Node explanation() {
    plan.setId("training-plan");
    Nodes.fillWidth(plan);
    why.setText(texts.get("datasets.why"));
    why.setId("why");
    why.setMinWidth(USE_PREF_SIZE);
    why.setOnAction(event -> reason.setVisible(!reason.isVisible()));
    reason.setVisible(false);
    HBox line = LabelFactory.line(12, plan, why);
    line.visibleProperty().bind(plan.textProperty().isNotEmpty());
    Nodes.collapseIfHidden(line, reason);
    return line;
  }

  /** Offers to train on a dataset or an upload; hides itself for other entries. */
  void show(@Nullable DatasetEntry next) {
    entry = next;
    setVisible(
        (next instanceof DatasetEntry.Stored || next instanceof DatasetEntry.Staged)
            && context.access().refusal(Route.SEND_TASK).isEmpty());
    showError();
    if (next instanceof DatasetEntry.Stored stored) {
      ask(stored.view().id(), stored.view().id());
    } else if (next instanceof DatasetEntry.Staged staged) {
      ask(staged.upload().id(), staged.upload().preview());
    }
    showPlan();
  }

  /** Repeats the error of the preview, because its control may be scrolled out of sight. */
  private void showError() {
    error.setText(
        preview
            .error()
            .get()
            .filter(any -> entry instanceof DatasetEntry.Staged)
            .map(ControlError::text)
            .orElse(""));
  }

  /** Asks again only if the content has changed, which it can under the same id of an upload. */
  private void ask(String id, Object content) {
    if (content.equals(askedFor)) {
      return;
    }
    selection.changed();
    askedFor = content;
    showUnknown("datasets.choosing");
    fetch(id);
  }

  /** Asks again for a recommendation that has failed, as it does while the cluster starts. */
  void retry() {
    if (failedFor != null && isVisible()) {
      fetch(failedFor);
    }
  }

  private void fetch(String id) {
    failedFor = null;
    context.start(
        selection.guard(
            BackgroundTask.unlisted(id, progress -> TrainingPlan.fetch(context, id))
                .onSuccess(this::showAnswer)
                // Training needs no recommendation, and reports what is wrong.
                .onFailure(failure -> failed(id))));
  }

  private void failed(String id) {
    failedFor = id;
    showUnknown("datasets.chosenLater");
  }

  private void showUnknown(String key) {
    answer = null;
    quick.setVisible(false);
    best.setVisible(false);
    model.setText(texts.get(key));
    plan.setText("");
    reason.setVisible(false);
  }

  private void showAnswer(TrainingPlan found) {
    showUnknown("datasets.chosenLater");
    answer = found;
    showPlan();
  }

  private void showPlan() {
    if (answer != null && entry != null && isVisible()) {
      model.setText(texts.get("datasets.recommended", name(answer.best()), answer.time()));
      plan.setText(answer.sentences(entry));
      reason.setText(ReasonTexts.of(texts, answer.best().choice()));
      showOffer(quick, answer.offer(TimeText.QUICK));
      showOffer(best, answer.offer(TimeText.BEST));
    }
  }

  private static void showOffer(Button button, Optional<String> title) {
    button.setVisible(title.isPresent());
    title.ifPresent(button::setText);
  }

  /** Returns the name that the master will give to the run. */
  private String name(Recommendation run) {
    String dataset =
        entry instanceof DatasetEntry.Stored stored
            ? stored.view().name()
            : preview.name().get().strip();
    LabelKind label =
        entry instanceof DatasetEntry.Stored stored
            ? LabelType.of(stored.view()).kind()
            : entry instanceof DatasetEntry.Staged staged
                ? LabelType.of(staged.upload().preview()).kind()
                : LabelPresenters.USUAL;
    return RunNames.next(
        dataset,
        ModelOption.of(run.model(), run.hyperparameters()).kind(label),
        context.snapshot().runs().stream().map(RunView::name).filter(Objects::nonNull));
  }

  /** Names a dataset for the form. Only one with further names can have a later version. */
  private String nameInForm(DatasetView listed) {
    if (context.snapshot().isShadowed(listed.name())) {
      return listed.id();
    }
    return listed.otherNames().isEmpty() ? listed.name() : listed.pinnedName();
  }

  /** Saves the dataset if it is still an upload, and then passes on a reference to it. */
  private void whenSaved(Function<DatasetView, String> reference, Consumer<String> next) {
    if (entry instanceof DatasetEntry.Stored stored) {
      next.accept(reference.apply(stored.view()));
    } else {
      preview.save(next);
    }
  }

  private void train() {
    whenSaved(DatasetView::id, id -> submit(TaskRequest.ofDataset(id)));
  }

  private void train(String time) {
    whenSaved(DatasetView::id, id -> submit(TaskRequest.ofDataset(id).withTime(time)));
  }

  private void submit(TaskRequest request) {

    submitting.set(true);
    context
        .run(
            texts.get("training.starting"),
            progress -> new RunStarter(context).submit(null, request),
            runId -> {
              // The run may download what the plan has announced.
              askedFor = null;
              context.connection().refresh();
              context.navigation().openRun(runId);
            })
        .onEnd(() -> submitting.set(false));
  }
}
