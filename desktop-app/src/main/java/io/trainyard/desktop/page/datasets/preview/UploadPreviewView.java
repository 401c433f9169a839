package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel.Control;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel.ControlError;
import io.trainyard.desktop.shared.dataset.DatasetTexts;
import io.trainyard.desktop.shared.dataset.ItemsCards;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2MZ;

/** What was understood of an upload: what to predict, its items, its columns and its name. */
public final class UploadPreviewView extends VBox {
  private final UploadPreviewViewModel viewModel;
  private final DatasetTexts datasetTexts;
  private final Translations texts;
  private final Label answer = LabelFactory.wrapped("", "muted");
  private final UploadWarnings warnings;
  private final VBox faults = new VBox(4);
  private final ItemsCards items;
  private final ColumnsCard columns;
  private final TextField name = new TextField();
  private final Label notes = LabelFactory.wrapped("", "muted");

  public UploadPreviewView(
      UploadPreviewViewModel viewModel,
      DatasetTexts datasetTexts,
      ActiveTheme theme,
      Runnable discard) {
    super(16);
    this.viewModel = viewModel;
    this.datasetTexts = datasetTexts;
    texts = datasetTexts.texts();
    warnings = new UploadWarnings(viewModel, texts);
    items = new ItemsCards(texts);
    columns = new ColumnsCard(viewModel, texts);
    Nodes.collapseIfHidden(answer, faults, columns);
    Node question = questionCard();
    Node series = new SeriesCard(viewModel, texts, theme);
    getChildren().addAll(question, series, items, columns, saveCard(discard));
    viewModel.error().addListener((o, before, now) -> markName(now));
    viewModel.upload().addListener((o, before, now) -> now.ifPresent(this::show));
    viewModel.upload().get().ifPresent(this::show);
  }

  /** Asks what to predict, and shows the warnings and faulty items. */
  private Node questionCard() {
    Label question = LabelFactory.wrapped(texts.get("datasets.classTitle"), "big-title");
    Nodes.fillWidth(question);
    Button undo = Buttons.of(Material2MZ.UNDO, texts.get("datasets.undo"), viewModel::undo);
    undo.getStyleClass().addAll("small", "quiet");
    Nodes.showWhile(undo, viewModel.undoable());
    HBox head = LabelFactory.line(8, question, undo);
    VBox card = new VBox(head, new LabelChoice(viewModel, texts), answer, warnings, faults);
    card.getStyleClass().add("card");
    card.setMinHeight(USE_PREF_SIZE);
    return card;
  }

  /** The name and the notes, and the buttons that save the upload for later or discard it. */
  private Node saveCard(Runnable discard) {
    Button save = Buttons.withId("save-dataset", texts.get("datasets.saveOnly"), viewModel::save);
    save.disableProperty().bind(viewModel.saving());
    name.setId("upload-name");
    name.setAccessibleText(texts.get("datasets.reading.name"));
    name.textProperty().bindBidirectional(viewModel.name());
    name.setOnAction(event -> viewModel.save());
    HBox.setHgrow(name, Priority.ALWAYS);
    HBox first =
        LabelFactory.line(8, name, save, Buttons.of(texts.get("datasets.discardIt"), discard));
    TitledCard card = new TitledCard(texts.get("training.dataset"), first, notes);
    card.setMinHeight(USE_PREF_SIZE);
    return card;
  }

  private void markName(Optional<ControlError> error) {
    boolean wrong = error.filter(known -> known.control() == Control.NAME).isPresent();
    Nodes.mark(name, "wrong", wrong);
    if (wrong) {
      name.requestFocus();
      name.selectAll();
    }
  }

  private void show(StagedUpload upload) {
    UploadPreview preview = upload.preview();
    LabelType type = LabelType.of(preview);
    answer.setText(LabelPresenters.of(type).describe(texts, type));
    // A forecast's label describes its generated examples, not the values in the table.
    answer.setVisible(preview.horizon() == null);
    warnings.show(preview);
    showFaults(preview);
    String label =
        Objects.requireNonNullElse(ColumnChoice.classColumn(preview), texts.get("datasets.label"));
    items.setNote(
        preview.horizon() == null
            ? datasetTexts.facts(preview)
            : texts.get("datasets.latestValues"));
    items.show(preview.columns(), preview.samples(), label, preview.balance(), type);
    columns.setVisible(!preview.tableColumns().isEmpty());
    columns.show(upload);
    notes.setText(String.join(" ", datasetTexts.previewNotes(upload)));
  }

  private void showFaults(UploadPreview preview) {
    faults.setVisible(preview.faults() > 0);
    String title = datasetTexts.faultsTitle(preview);
    faults
        .getChildren()
        .setAll(new ProblemBox(StatusTone.WARNING, title, texts.get("datasets.faultsHint")));
    for (String fault : datasetTexts.faults(preview)) {
      faults.getChildren().add(LabelFactory.wrapped(fault, "mono"));
    }
  }
}
