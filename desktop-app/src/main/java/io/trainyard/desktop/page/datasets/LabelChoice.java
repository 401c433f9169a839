package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.HBox;

/** Which column of an uploaded table is predicted, and whether as classes or as a number. */
final class LabelChoice {
  private static final double COLUMN_WIDTH = 220;

  private final UploadPreviewViewModel viewModel;
  private final ComboBox<String> column = new ComboBox<>();
  private final ComboBox<LabelKind> kind = new ComboBox<>();
  private final HBox node;
  private boolean showing;

  LabelChoice(UploadPreviewViewModel viewModel, Translations texts) {
    this.viewModel = viewModel;
    column.setId("label-column");
    column.setAccessibleText(texts.get("datasets.classTitle"));
    column.setPrefWidth(COLUMN_WIDTH);
    column.valueProperty().addListener((o, before, now) -> chosen());
    kind.setId("label-kind");
    kind.setAccessibleText(texts.get("datasets.predict.kind"));
    kind.getItems().setAll(LabelKind.values());
    kind.setConverter(new ChoiceNames<>(one -> texts.get("datasets.predict." + one.word())));
    kind.valueProperty().addListener((o, before, now) -> chosen());
    node = LabelFactory.line(8, column, kind);
    node.managedProperty().bind(node.visibleProperty());
    // A refused choice gives way to what the preview has.
    viewModel.busy().addListener((o, before, now) -> show());
    viewModel.upload().addListener((o, before, now) -> show());
    show();
  }

  Node node() {
    return node;
  }

  private void show() {
    UploadPreview preview = viewModel.upload().get().map(StagedUpload::preview).orElse(null);
    if (preview == null || viewModel.busy().get()) {
      return;
    }
    showing = true;
    List<String> names = preview.tableColumns().stream().map(ColumnPreview::name).toList();
    node.setVisible(!names.isEmpty());
    if (!column.getItems().equals(names)) {
      column.getItems().setAll(names);
    }
    column.setValue(ColumnChoice.classColumn(preview));
    kind.setValue(kindOf(preview));
    showing = false;
  }

  private static LabelKind kindOf(UploadPreview preview) {
    return preview.numberLabel() == null ? LabelKind.CLASSES : LabelKind.NUMBER;
  }

  private void chosen() {
    UploadPreview preview = viewModel.upload().get().map(StagedUpload::preview).orElse(null);
    if (showing || preview == null || column.getValue() == null) {
      return;
    }
    if (!column.getValue().equals(ColumnChoice.classColumn(preview))) {
      viewModel.predict(column.getValue());
    } else if (kind.getValue() != kindOf(preview)) {
      viewModel.predict(kind.getValue());
    }
  }
}
