package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.shared.dataset.DatasetTexts;
import io.trainyard.desktop.text.Translations;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2MZ;

/** Asks what to predict, and shows the warnings and faulty items of an upload. */
final class QuestionCard extends VBox {

  private final DatasetTexts datasetTexts;
  private final Translations texts;
  private final Label answer = LabelFactory.wrapped("", "muted");
  private final UploadWarnings warnings;
  private final VBox faults = new VBox(4);

  QuestionCard(UploadPreviewViewModel viewModel, DatasetTexts datasetTexts) {
    this.datasetTexts = datasetTexts;
    this.texts = datasetTexts.texts();
    warnings = new UploadWarnings(viewModel, texts);
    Nodes.collapseIfHidden(answer, faults);
    Label question = LabelFactory.wrapped(texts.get("datasets.classTitle"), "big-title");
    Nodes.fillWidth(question);
    Button undo = Buttons.of(Material2MZ.UNDO, texts.get("datasets.undo"), viewModel::undo);
    undo.getStyleClass().addAll("small", "quiet");
    Nodes.showWhile(undo, viewModel.undoable());
    getChildren()
        .addAll(
            LabelFactory.line(8, question, undo),
            new LabelChoice(viewModel, texts),
            answer,
            warnings,
            faults);
    getStyleClass().add("card");
    setMinHeight(USE_PREF_SIZE);
  }

  void show(UploadPreview preview) {
    LabelType label = LabelType.of(preview);
    answer.setText(LabelPresenters.of(label).describe(texts, label));
    // The label of a forecast is that of its examples, whose range is not in the table.
    answer.setVisible(preview.horizon() == null);
    warnings.show(preview);
    faults.setVisible(preview.faults() > 0);
    faults
        .getChildren()
        .setAll(
            new ProblemBox(
                StatusTone.WARNING,
                datasetTexts.faultsTitle(preview),
                texts.get("datasets.faultsHint")));
    datasetTexts
        .faults(preview)
        .forEach(fault -> faults.getChildren().add(LabelFactory.wrapped(fault, "mono")));
  }
}
