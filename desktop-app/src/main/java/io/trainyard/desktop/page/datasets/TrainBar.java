package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.datasets.UploadPreviewViewModel.ControlError;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.ExpectedTimeTexts;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2MZ;

/** The recommended model with its time, and the button that trains it. Stays below the page. */
final class TrainBar extends VBox {
  private final PageContext context;
  private final Translations texts;
  private final UploadPreviewViewModel preview;
  private final Label model = LabelFactory.wrapped("", "card-title");
  private final Label reason = LabelFactory.wrapped("", "caption");
  private final Label error = LabelFactory.wrapped("", "danger-text");
  private final BooleanProperty submitting = new SimpleBooleanProperty();
  private @Nullable DatasetEntry entry;
  private @Nullable Object askedFor;
  private @Nullable ModelType recommended;

  TrainBar(PageContext context, UploadPreviewViewModel preview) {
    this.context = context;
    this.texts = context.texts();
    this.preview = preview;
    Button train =
        Buttons.primary(
            Material2MZ.PLAY_ARROW, texts.get("training.start"), () -> whenSaved(this::train));
    train.setId("train");
    Button other =
        Buttons.of(
            texts.get("datasets.otherModel"), () -> whenSaved(context.navigation()::trainOn));
    other.setId("other-model");
    Stream.of(train, other)
        .forEach(one -> one.disableProperty().bind(preview.busy().or(submitting)));
    model.setId("recommended-model");
    model.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(model, Priority.ALWAYS);
    for (Label line : List.of(error, reason)) {
      line.managedProperty().bind(line.textProperty().isNotEmpty());
    }
    getChildren().addAll(error, LabelFactory.line(8, model, other, train), reason);
    getStyleClass().addAll("card", "train-bar");
    setMinHeight(USE_PREF_SIZE);
    managedProperty().bind(visibleProperty());
    preview.error().addListener((o, before, now) -> showError());
  }

  /** Offers to train on a dataset or an upload; hides itself for other entries. */
  void show(@Nullable DatasetEntry next) {
    entry = next;
    setVisible(next instanceof DatasetEntry.Stored || next instanceof DatasetEntry.Staged);
    showError();
    if (next instanceof DatasetEntry.Stored stored) {
      ask(stored.view().id(), stored.view().id());
    } else if (next instanceof DatasetEntry.Staged staged) {
      ask(staged.upload().id(), staged.upload().preview());
    }
  }

  /** The control that has the error may be scrolled out of sight. */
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
    askedFor = content;
    showUnknown("datasets.choosing");
    context.start(
        BackgroundTask.unlisted(
                id, progress -> context.connection().client().datasets().defaults(id))
            .onSuccess(defaults -> ifAsked(content, () -> showRecommended(defaults)))
            // Training needs no recommendation, and reports what is wrong.
            .onFailure(failure -> ifAsked(content, this::failed)));
  }

  private void failed() {
    askedFor = null;
    showUnknown("datasets.chosenLater");
  }

  /** Asks again if the last request has failed, as it may while the master is busy. */
  void refresh() {
    show(entry);
  }

  private void ifAsked(Object content, Runnable show) {
    if (content.equals(askedFor)) {
      show.run();
    }
  }

  private void showUnknown(String key) {
    recommended = null;
    model.setText(texts.get(key));
    reason.setText("");
  }

  private void showRecommended(DatasetDefaultsView defaults) {
    Recommendation best = defaults.recommended();
    ExpectedTimes times = defaults.expected();
    if (best == null || times == null) {
      showUnknown("datasets.chosenLater");
      return;
    }
    recommended = best.model();
    String name = Encoder.of(best.hyperparameters()).map(Encoder::key).orElse(best.model().name());
    String time = ExpectedTimeTexts.of(texts, Duration.ofSeconds(times.recommendedSeconds()));
    model.setText(
        texts.get(
            "datasets.recommended",
            new RunTexts(texts).withTrees(name, best.hyperparameters().trees()),
            time));
    reason.setText(ReasonTexts.of(texts, best.choice()));
  }

  /** Saves an upload first, and passes on the name of the dataset. */
  private void whenSaved(Consumer<String> next) {
    if (entry instanceof DatasetEntry.Stored stored) {
      next.accept(stored.view().name());
    } else {
      preview.save(next);
    }
  }

  private void train(String dataset) {
    Stream<String> taken =
        context.connection().snapshot().get().runs().stream()
            .map(RunView::name)
            .filter(Objects::nonNull);
    String name = recommended == null ? null : RunNames.next(dataset, recommended, taken);
    TaskRequest request = new TaskRequest(dataset, null, null, null, null, null, name, null, null);
    submitting.set(true);
    context
        .run(
            texts.get("training.starting"),
            progress -> context.connection().client().runs().submit(request).runId(),
            runId -> {
              context.connection().refresh();
              context.navigation().openRun(runId);
            })
        .onEnd(() -> submitting.set(false));
  }
}
