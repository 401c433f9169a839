package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The columns of an uploaded table. The user can change what becomes of each. */
final class ColumnsCard extends TitledCard {
  private static final double ROW_HEIGHT = 37;
  private static final double REASON_HEIGHT = 20;
  private static final double MAX_HEIGHT = 480;

  private final UploadPreviewViewModel viewModel;
  private final Translations texts;
  private final ListView<ColumnPreview> list = new ListView<>();

  ColumnsCard(UploadPreviewViewModel viewModel, Translations texts) {
    super(texts.get("datasets.columns"));
    this.viewModel = viewModel;
    this.texts = texts;

    list.setCellFactory(view -> new ColumnRow(viewModel, texts));
    list.setAccessibleText(texts.get("datasets.columns"));
    list.setId("columns");
    list.getStyleClass().add("column-list");
    VBox.setVgrow(list, Priority.ALWAYS);
    getChildren().addAll(headings(), list);
    getStyleClass().add("columns-card");
    addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);
    VBox.setVgrow(this, Priority.ALWAYS);
    viewModel.error().addListener((o, before, now) -> list.refresh());
    setMinHeight(VBox.USE_PREF_SIZE);
    viewModel.busy().addListener((o, before, now) -> showNote());
  }

  private Node headings() {
    Label name = LabelFactory.caption(texts.get("datasets.heading.column"));
    Nodes.fixWidth(name, ColumnRow.NAME_WIDTH);
    Label use = LabelFactory.caption(texts.get("datasets.heading.use"));
    Nodes.fixWidth(use, ColumnRow.USE_WIDTH);
    Label values = LabelFactory.caption(texts.get("datasets.heading.values"));
    Label gaps = LabelFactory.caption(texts.get("datasets.heading.gaps"));
    Nodes.fixWidth(gaps, ColumnRow.GAPS_WIDTH);
    gaps.setAlignment(Pos.CENTER_RIGHT);
    HBox line = LabelFactory.line(10, name, use, values, LabelFactory.spacer(), gaps);
    line.getStyleClass().add("column-headings");
    return line;
  }

  private void keyPressed(KeyEvent event) {
    if (event.getCode() == KeyCode.Z && event.isShortcutDown()) {
      viewModel.undo();
      event.consume();
    }
  }

  void show(StagedUpload upload) {
    List<ColumnPreview> columns = upload.preview().tableColumns();
    if (!list.getItems().equals(columns)) {
      list.getItems().setAll(columns);
      long reasons = columns.stream().filter(column -> column.reason() != null).count();
      list.setPrefHeight(
          Math.min(MAX_HEIGHT, ROW_HEIGHT * columns.size() + REASON_HEIGHT * reasons + 4));
    }
    showNote();
  }

  private void showNote() {
    List<ColumnPreview> columns = list.getItems();
    long inputs =
        columns.stream()
            .filter(column -> column.use() != ColumnUse.LEFT_OUT)
            .filter(column -> column.use() != ColumnUse.CLASS)
            .count();
    note()
        .setText(
            viewModel.busy().get()
                ? texts.get("datasets.reading.now")
                : texts.get("datasets.learned", inputs, columns.size()));
  }
}
