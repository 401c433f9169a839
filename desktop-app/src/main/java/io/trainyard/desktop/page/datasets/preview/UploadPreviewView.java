package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.shared.dataset.DatasetTexts;
import io.trainyard.desktop.shared.dataset.ItemsCards;
import io.trainyard.desktop.theme.ActiveTheme;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** What was understood of an upload: what to predict, its items, its columns and its name. */
public final class UploadPreviewView extends VBox {
  private final DatasetTexts datasetTexts;
  private final QuestionCard question;
  private final ItemsCards items;
  private final ColumnsCard columns;
  private final UploadSaveCard save;

  public UploadPreviewView(
      UploadPreviewViewModel viewModel,
      DatasetTexts datasetTexts,
      ActiveTheme theme,
      Runnable discard) {
    super(16);
    this.datasetTexts = datasetTexts;
    question = new QuestionCard(viewModel, datasetTexts);
    items = new ItemsCards(datasetTexts.texts());
    columns = new ColumnsCard(viewModel, datasetTexts.texts());
    columns.managedProperty().bind(columns.visibleProperty());
    save = new UploadSaveCard(viewModel, datasetTexts, discard);
    Node series = new SeriesCard(viewModel, datasetTexts.texts(), theme);
    getChildren().addAll(question, series, items, columns, save);
    viewModel.upload().addListener((o, before, now) -> now.ifPresent(this::show));
    viewModel.upload().get().ifPresent(this::show);
  }

  private void show(StagedUpload upload) {
    UploadPreview preview = upload.preview();
    String label =
        Objects.requireNonNullElse(
            ColumnChoice.classColumn(preview), datasetTexts.texts().get("datasets.label"));
    question.show(preview);
    items.setNote(
        preview.horizon() == null
            ? datasetTexts.facts(preview)
            : datasetTexts.texts().get("datasets.latestValues"));
    items.show(
        preview.columns(), preview.samples(), label, preview.balance(), LabelType.of(preview));
    columns.setVisible(!preview.tableColumns().isEmpty());
    columns.show(upload);
    save.show(upload);
  }
}
