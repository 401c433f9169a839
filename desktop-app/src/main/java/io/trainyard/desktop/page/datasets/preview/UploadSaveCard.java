package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel.Control;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel.ControlError;
import io.trainyard.desktop.shared.dataset.DatasetTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * The name of an upload, the notes about it, and the buttons to save it for later or discard it.
 */
final class UploadSaveCard extends TitledCard {
  private final DatasetTexts datasetTexts;
  private final TextField name = new TextField();
  private final Label notes = LabelFactory.wrapped("", "muted");

  UploadSaveCard(UploadPreviewViewModel viewModel, DatasetTexts datasetTexts, Runnable discard) {
    super(datasetTexts.texts().get("training.dataset"));
    this.datasetTexts = datasetTexts;
    Translations texts = datasetTexts.texts();
    Button save = Buttons.withId("save-dataset", texts.get("datasets.saveOnly"), viewModel::save);
    save.disableProperty().bind(viewModel.saving());
    name.setId("upload-name");
    name.setAccessibleText(texts.get("datasets.reading.name"));
    name.textProperty().bindBidirectional(viewModel.name());
    name.setOnAction(event -> viewModel.save());
    HBox.setHgrow(name, Priority.ALWAYS);
    HBox first =
        LabelFactory.line(8, name, save, Buttons.of(texts.get("datasets.discardIt"), discard));
    getChildren().addAll(first, notes);
    setMinHeight(VBox.USE_PREF_SIZE);
    viewModel.error().addListener((o, before, now) -> markName(now));
  }

  private void markName(Optional<ControlError> error) {
    boolean wrong = error.filter(known -> known.control() == Control.NAME).isPresent();
    Nodes.mark(name, "wrong", wrong);
    if (wrong) {
      name.requestFocus();
      name.selectAll();
    }
  }

  void show(StagedUpload upload) {
    notes.setText(String.join(" ", datasetTexts.previewNotes(upload)));
  }
}
