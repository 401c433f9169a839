package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.datasets.UploadPreviewViewModel.Control;
import io.trainyard.desktop.page.datasets.UploadPreviewViewModel.ControlError;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;

/** The name of an upload, what was found in it, and the buttons to save or discard it. */
final class UploadSaveCard {
  private static final double NOTES_HEIGHT = 56;

  /** Enough for the warning and the first errors. */
  private static final double ERRORS_HEIGHT = 120;

  private final DatasetTexts datasetTexts;
  private final TextField name = new TextField();
  private final Label error = LabelFactory.wrapped("", "field-hint", "wrong");
  private final Button save;
  private final UploadWarnings warnings;
  private final VBox notes = new VBox(4);
  private final ScrollPane scroll = new ScrollPane(notes);
  private final TitledCard card;

  /**
   * Creates the card.
   *
   * @param discard discards the upload
   */
  UploadSaveCard(UploadPreviewViewModel viewModel, DatasetTexts datasetTexts, Runnable discard) {
    this.datasetTexts = datasetTexts;
    Translations texts = datasetTexts.texts();
    save = Buttons.primary(Material2AL.CHECK, texts.get("datasets.publishAll"), viewModel::save);
    save.setId("save-dataset");
    save.disableProperty().bind(viewModel.busy());
    name.setId("upload-name");
    name.setAccessibleText(texts.get("datasets.reading.name"));
    name.textProperty().bindBidirectional(viewModel.name());
    name.setOnAction(event -> viewModel.save());
    HBox.setHgrow(name, Priority.ALWAYS);
    error.managedProperty().bind(error.visibleProperty());
    HBox first =
        LabelFactory.line(8, name, save, Buttons.of(texts.get("datasets.discardIt"), discard));
    scroll.setFitToWidth(true);
    warnings = new UploadWarnings(viewModel, texts);
    card =
        new TitledCard(
            texts.get("datasets.preview"),
            first,
            new LabelChoice(viewModel, texts).node(),
            error,
            warnings,
            scroll);
    card.setMinHeight(VBox.USE_PREF_SIZE);
    viewModel.error().addListener((o, before, now) -> showError(now));
    showError(viewModel.error().get());
  }

  Node node() {
    return card;
  }

  private void showError(Optional<ControlError> now) {
    Optional<ControlError> mine = now.filter(known -> known.control() != Control.COLUMN);
    error.setText(mine.map(ControlError::text).orElse(""));
    error.setVisible(mine.isPresent());
    boolean ofName = mine.filter(known -> known.control() == Control.NAME).isPresent();
    name.getStyleClass().remove("wrong");
    if (ofName) {
      name.getStyleClass().add("wrong");
      name.requestFocus();
      name.selectAll();
    }
  }

  void show(StagedUpload upload) {
    UploadPreview preview = upload.preview();
    Translations texts = datasetTexts.texts();
    boolean faulty = preview.faults() > 0;
    save.setText(texts.get(faulty ? "datasets.publishGood" : "datasets.publishAll"));
    card.note().setText(datasetTexts.facts(preview));
    // The height of wrapped text is not known before it is shown.
    double height = faulty ? ERRORS_HEIGHT : NOTES_HEIGHT;
    scroll.setMinHeight(height);
    scroll.setPrefHeight(height);
    List<Node> lines = new ArrayList<>();
    if (faulty) {
      lines.add(
          new ProblemBox(
              StatusTone.WARNING,
              datasetTexts.faultsTitle(preview),
              texts.get("datasets.faultsHint")));
      datasetTexts.faults(preview).forEach(fault -> lines.add(LabelFactory.wrapped(fault, "mono")));
    }
    warnings.show(preview);
    datasetTexts
        .warnings(
            preview.warnings().stream()
                .filter(one -> !UploadWarnings.isImportant(one, preview))
                .toList())
        .forEach(one -> lines.add(LabelFactory.wrapped(one, "warning-text")));
    lines.add(LabelFactory.wrapped(String.join(" ", datasetTexts.previewNotes(upload)), "muted"));
    notes.getChildren().setAll(lines);
  }
}
