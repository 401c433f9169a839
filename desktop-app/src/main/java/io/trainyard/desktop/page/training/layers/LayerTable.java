package io.trainyard.desktop.page.training.layers;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.network.NetworkDiagram;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The rows of the editor between the input and the output layer, and their keys. */
final class LayerTable extends VBox {
  private final Translations texts;
  private final LayerEditorViewModel editor;
  private final List<LayerRow> rows = new ArrayList<>();
  private final VBox list = new VBox();
  private final VBox front = new VBox();
  private final VBox back = new VBox();
  private final VBox content = new VBox(front, list, back);
  private final ScrollPane scroll = Nodes.scrolling(content);
  private List<Integer> revealed = List.of();
  private boolean updating;

  LayerTable(Translations texts, LayerEditorViewModel editor) {
    this.texts = texts;
    this.editor = editor;
    HBox heading =
        LayerRow.columns(
            "",
            caption("layer"),
            caption("values"),
            caption("shape"),
            caption("parameters"),
            new Region());
    heading.getStyleClass().add("layer-heading");
    // The heading is as wide as the rows, whether or not they have a scroll bar.
    heading.maxWidthProperty().bind(content.widthProperty());
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    VBox.setVgrow(scroll, Priority.ALWAYS);
    getChildren().addAll(heading, scroll);
    getStyleClass().add("layer-table");
    list.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
  }

  private Label caption(String column) {
    return LabelFactory.caption(texts.get("layers.column." + column));
  }

  void update() {
    // Replacing the focused row moves the focus, which would select another one.
    if (updating) {
      return;
    }
    updating = true;
    int selected = editor.selected();
    boolean focused = list.isFocusWithin();
    replaceRows();
    editor.select(selected);
    rows.forEach(LayerRow::update);
    showFixedRows();
    if (focused) {
      focusSelected();
    }
    reveal();
    updating = false;
  }

  /** Keeps the rows that still fit, so that a field keeps its caret. */
  private void replaceRows() {
    int count = editor.draft().rows().size();
    rows.subList(Math.min(count, rows.size()), rows.size()).clear();
    list.getChildren().remove(rows.size(), list.getChildren().size());
    for (int i = 0; i < count; i++) {
      if (i == rows.size()) {
        rows.add(new LayerRow(texts, editor, i));
        list.getChildren().add(rows.get(i));
      } else if (!rows.get(i).fitsDraft()) {
        rows.set(i, new LayerRow(texts, editor, i));
        list.getChildren().set(i, rows.get(i));
      }
    }
  }

  /** The input, and the layers that Trainyard adds before and after the user's. */
  private void showFixedRows() {
    List<LayerView> all = editor.lastNetwork().map(NetworkPreview::table).orElse(List.of());
    List<Node> before = new ArrayList<>();
    editor.lastNetwork().ifPresent(known -> before.add(fixedRow("input", known.inputShape(), 0)));
    all.stream()
        .takeWhile(layer -> layer.number() == null)
        .forEach(
            layer -> before.add(fixedRow(layer.kind(), layer.outputShape(), layer.parameters())));
    front.getChildren().setAll(before);
    back.getChildren().clear();
    if (!all.isEmpty()) {
      LayerView output = all.getLast();
      long parameters = editor.network().isPresent() ? output.parameters() : 0;
      back.getChildren().add(fixedRow("output", output.outputShape(), parameters));
    }
  }

  private Node fixedRow(String kind, List<Integer> shape, long parameters) {
    HBox row =
        LayerRow.columns(
            "",
            LabelFactory.muted(texts.find("layers.kind." + kind).orElse(kind)),
            LabelFactory.caption(kind.equals("input") ? "" : texts.get("layers.added")),
            LabelFactory.muted(NetworkDiagram.shapeOf(shape)),
            LabelFactory.muted(parameters == 0 ? "" : texts.formats().integer(parameters)),
            new Region());
    row.getStyleClass().add("layer-row");
    return row;
  }

  void focusSelected() {
    if (editor.selected() >= 0 && !rows.get(editor.selected()).isFocusWithin()) {
      rows.get(editor.selected()).requestFocus();
    }
  }

  /** Scrolls to a row that has just been selected, or else to one that has just become faulty. */
  private void reveal() {
    List<Integer> wanted =
        List.of(editor.selected(), editor.faultyRow(), front.getChildren().size());
    // The fixed rows arrive after the others, and push them down.
    boolean moved =
        revealed.isEmpty()
            || !revealed.get(0).equals(wanted.get(0))
            || revealed.get(2) < wanted.get(2);
    int index = moved || list.isFocusWithin() ? editor.selected() : editor.faultyRow();
    if (!wanted.equals(revealed) && index >= 0 && scroll.getHeight() > 0) {
      applyCss();
      layout();
      Bounds row = list.localToParent(rows.get(index).getBoundsInParent());
      double view = scroll.getViewportBounds().getHeight();
      double hidden = Math.max(1, content.getHeight() - view);
      double margin = front.getHeight();
      double top = Math.max(scroll.getVvalue() * hidden, row.getMaxY() + margin - view);
      scroll.setVvalue(Math.max(0, Math.min(1, Math.min(top, row.getMinY() - margin) / hidden)));
    }
    revealed = wanted;
  }

  private void pressed(KeyEvent key) {
    int index = editor.selected();
    boolean up = key.getCode() == KeyCode.UP;
    boolean arrow = up || key.getCode() == KeyCode.DOWN;
    boolean deletes = key.getCode() == KeyCode.DELETE || key.getCode() == KeyCode.BACK_SPACE;
    if (arrow && key.isAltDown()) {
      editor.move(index, up);
    } else if (arrow) {
      editor.select(up ? index - 1 : index + 1);
    } else if (deletes && key.getTarget() instanceof LayerRow) {
      editor.remove(index);
    } else if (key.getCode() == KeyCode.D && key.isShortcutDown()) {
      editor.duplicate(index);
    } else {
      return;
    }
    key.consume();
  }
}
