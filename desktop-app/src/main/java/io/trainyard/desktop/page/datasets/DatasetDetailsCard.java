package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.context.Access;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.shared.dataset.DatasetTexts;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;

/**
 * Facts about a dataset, with a button to delete it; or the state of an upload without a preview.
 */
final class DatasetDetailsCard extends VBox {
  private final DatasetsViewModel viewModel;
  private final DatasetTexts datasetTexts;
  private final Translations texts;

  private final Access access;
  private final VBox lines = new VBox(6);
  private final HBox buttons = new HBox(8);

  DatasetDetailsCard(DatasetsViewModel viewModel, DatasetTexts datasetTexts, Access access) {
    this.access = access;
    this.viewModel = viewModel;
    this.datasetTexts = datasetTexts;
    this.texts = datasetTexts.texts();
  }

  void show(DatasetEntry entry) {
    lines.getChildren().clear();
    buttons.getChildren().clear();
    String title = texts.get("datasets.checkedTitle");
    switch (entry) {
      case DatasetEntry.Stored dataset -> showStored(dataset);
      case DatasetEntry.Failed failed -> {
        boolean asks = !failed.classColumns().isEmpty();
        title = texts.get(asks ? "datasets.classTitle" : "datasets.failedTitle");
        if (asks) {
          askForClass(failed);
        } else {
          showFailed(failed);
        }
      }
      case DatasetEntry.Uploading uploading -> {
        title = texts.get("datasets.upload", uploading.name());
        Label progress = LabelFactory.muted("");
        progress.textProperty().bind(uploading.task().message());
        lines.getChildren().add(progress);
        buttons
            .getChildren()
            .add(Buttons.of(texts.get("datasets.cancel"), uploading.task()::cancel));
      }
      default -> add(List.of(datasetTexts.facts(entry)));
    }
    TitledCard card = new TitledCard(title, lines, buttons);
    card.setMinHeight(VBox.USE_PREF_SIZE);
    getChildren().setAll(card);
  }

  private void showStored(DatasetEntry.Stored dataset) {
    LabelType label = LabelType.of(dataset.view());
    // The other cards name the classes.
    if (label.names().isEmpty() && !KindViews.of(dataset.view().kind()).forecasts()) {
      add(List.of(LabelPresenters.of(label).describe(texts, label)));
    }
    add(datasetTexts.storedNotes(dataset.view()));
    DatasetView view = dataset.view();
    buttons.getChildren().add(LabelFactory.spacer());
    String refusal = access.refusal(Route.DATASET_REMOVE, view.name(), view.submittedBy());
    if (!refusal.isEmpty()) {
      add(List.of(refusal));
    } else if (view.version() == null) {
      addRemoval(
          view, "datasets.removeSure", texts.get("datasets.removeIt"), dataset.name(), view.id());
    } else {
      String one = texts.get("datasets.removeVersion", view.versionNumber());
      addRemoval(view, "datasets.removeVersionSure", one, view.versionName(), view.id());
      // To the master, a person's name for a dataset of the host may mean one of their own.
      if (view.submittedBy() != null || access.context().snapshot().me().submitter() == null) {
        addRemoval(
            view,
            "datasets.removeVersionSure",
            texts.get("datasets.removeAll"),
            view.name(),
            view.name());
      }
    }
  }

  /** Adds a button that asks, and then deletes one version by its id, or all by their name. */
  private void addRemoval(
      DatasetView view, String questionKey, String title, String name, String reference) {
    String question = access.naming(Stream.of(view.submittedBy()), texts.get(questionKey, name));
    Runnable confirm =
        () -> {
          if (ConfirmationDialogs.ask(this, texts, title, question, title)) {
            viewModel.remove(name, reference);
          }
        };
    Button remove = Buttons.of(Material2AL.DELETE_OUTLINE, title, confirm);
    remove.getStyleClass().add("quiet");
    buttons.getChildren().add(remove);
  }

  private void showFailed(DatasetEntry.Failed failed) {
    FailureMessage message = FailureMessage.of(texts, failed.failure());
    lines
        .getChildren()
        .add(
            new ProblemBox(
                StatusTone.DANGER, message.happened(), texts.get("datasets.failedHint")));
    String tags = LabelPresenters.proposedBy(ImportNote.LOOKS_LIKE_TAGS).orElseThrow().word();
    if (failed.choices("predict").contains(tags)) {
      buttons
          .getChildren()
          .add(
              Buttons.of(
                  texts.get("datasets.remedy.LOOKS_LIKE_TAGS"),
                  () -> viewModel.uploadAgain(failed, "predict", tags)));
    }
    buttons
        .getChildren()
        .addAll(
            Buttons.of(texts.get("datasets.dismiss"), () -> viewModel.dismiss(failed)),
            Buttons.of(texts.get("failure.copy"), () -> ClipboardText.copy(message.details())));
  }

  private void askForClass(DatasetEntry.Failed failed) {
    add(List.of(texts.get("datasets.classHint", failed.name())));
    FlowPane columns = new FlowPane(8, 8);
    for (String column : failed.classColumns()) {
      Button choice = Buttons.of(column, () -> viewModel.selectClass(failed, column));
      choice.setId("predict-" + column);
      columns.getChildren().add(choice);
    }
    columns.setId("class-columns");
    VBox.setMargin(columns, new Insets(8, 0, 0, 0));
    lines.getChildren().add(columns);
    buttons
        .getChildren()
        .add(Buttons.of(texts.get("datasets.discardIt"), () -> viewModel.dismiss(failed)));
  }

  private void add(List<String> sentences) {
    sentences.forEach(line -> lines.getChildren().add(LabelFactory.wrapped(line, "muted")));
  }
}
