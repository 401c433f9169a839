package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.desktop.control.DatasetSamplesView;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The preview of an upload: name and findings, columns or sample items, and classes. */
final class UploadPreviewView {
  private final Translations texts;
  private final UploadSaveCard save;
  private final ColumnsCard columns;
  private final DatasetSamplesView samples = new DatasetSamplesView();
  private final TitledCard samplesCard;
  private final ClassBalanceBars balance;
  private final TitledCard balanceCard;
  private final VBox node = new VBox(16);

  /**
   * Creates the view.
   *
   * @param discard discards the upload
   */
  UploadPreviewView(UploadPreviewViewModel viewModel, DatasetTexts datasetTexts, Runnable discard) {
    this.texts = datasetTexts.texts();
    save = new UploadSaveCard(viewModel, datasetTexts, discard);
    columns = new ColumnsCard(viewModel, texts);
    samplesCard = new TitledCard(texts.get("datasets.samplesTitle"), samples.node());
    balance = new ClassBalanceBars(texts);
    balanceCard = new TitledCard(texts.get("datasets.balance"), balance.node());
    balanceCard.setMinHeight(VBox.USE_PREF_SIZE);
    VBox.setVgrow(node, Priority.ALWAYS);
    viewModel.upload().addListener((o, before, now) -> now.ifPresent(this::show));
    viewModel.upload().get().ifPresent(this::show);
  }

  Node node() {
    return node;
  }

  private void showLabel(UploadPreview preview) {
    NumberLabel number = preview.numberLabel();
    Optional<String> column = Optional.ofNullable(ColumnChoice.classColumn(preview));
    balanceCard.setTitle(texts.get(number == null ? "datasets.balance" : "datasets.number"));
    if (number == null) {
      balance.show(preview.balance());
      balanceCard
          .note()
          .setText(
              column
                  .map(name -> texts.get("datasets.balanceOf", name))
                  .orElse(texts.get("datasets.balanceNote")));
    } else {
      balance.show(number);
      balanceCard.note().setText(column.orElse(""));
    }
  }

  private void show(StagedUpload upload) {
    save.show(upload);
    showLabel(upload.preview());
    boolean table = !upload.preview().tableColumns().isEmpty();
    // The columns of a table need the space more than its classes.
    VBox.setVgrow(balanceCard, table ? Priority.NEVER : Priority.ALWAYS);
    if (table) {
      columns.show(upload);
    } else {
      samples.show(upload.preview().columns(), upload.preview().samples());
    }
    List<Node> cards = List.of(save.node(), table ? columns.node() : samplesCard, balanceCard);
    if (!node.getChildren().equals(cards)) {
      node.getChildren().setAll(cards);
    }
  }
}
