package io.trainyard.desktop.page.training.layers;

import io.trainyard.contract.error.Problem;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.model.LayerView;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ShortcutTexts;
import io.trainyard.desktop.shared.network.NetworkDiagram;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.material2.Material2AL;

/** One row of the editor: a layer's values, its figures, its buttons and, below, its fault. */
final class LayerRow extends VBox {
  private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");

  private final Translations texts;
  private final LayerEditorViewModel editor;
  private final int index;
  private final LayerDraft.Row built;
  private final String name;
  private final List<TextField> fields = new ArrayList<>();
  private final Label shape = LabelFactory.of("");
  private final Label parameters = LabelFactory.of("");
  private final Label fault = LabelFactory.optional("field-hint", "wrong", "layer-fault");
  private final Button up;
  private final Button down;
  private final HBox buttons;
  private boolean updating;

  LayerRow(Translations texts, LayerEditorViewModel editor, int index) {
    this.texts = texts;
    this.editor = editor;
    this.index = index;
    built = editor.draft().rows().get(index);
    name = texts.get("layers.kind." + built.layer().keyword());
    up = button(Material2AL.ARROW_UPWARD, "up", () -> editor.move(index, true));
    down = button(Material2AL.ARROW_DOWNWARD, "down", () -> editor.move(index, false));
    buttons =
        LabelFactory.line(
            0,
            up,
            down,
            button(Material2AL.CONTENT_COPY, "duplicate", () -> editor.duplicate(index)),
            button(Material2AL.CLOSE, "remove", () -> editor.remove(index)));
    Label title = LabelFactory.of(name, "medium");
    Nodes.mark(title, "layer-nested", built.nested());
    getChildren()
        .addAll(columns("" + (index + 1), title, values(), shape, parameters, buttons), fault);
    getStyleClass().add("layer-row");
    setId("layer-" + (index + 1));
    setAccessibleRole(AccessibleRole.LIST_ITEM);
    setOnMousePressed(event -> {
      // The scroll pane would take the focus for itself.
      event.consume();
      requestFocus();
    });
    focusWithinProperty().addListener((o, before, within) -> editor.select(within ? index : -1));
  }

  /** Aligns the cells of a row, or of the heading, with those of the others. */
  static HBox columns(
      String number, Label name, Region values, Label shape, Label parameters, Region buttons) {
    Label first = LabelFactory.caption(number);
    List.of(first, shape, parameters).forEach(label -> label.setAlignment(Pos.CENTER_RIGHT));
    Nodes.fixWidth(first, 24);
    Nodes.fixWidth(name, 180);
    Nodes.fillWidth(values);
    Nodes.fixWidth(shape, 96);
    Nodes.fixWidth(parameters, 80);
    Nodes.fixWidth(buttons, 108);
    HBox line = LabelFactory.line(10, first, name, values, shape, parameters, buttons);
    line.setMinHeight(28);
    return line;
  }

  /** The keys of the row do the same, so Tab skips its buttons. */
  private Button button(Ikon icon, String action, Runnable run) {
    String text = texts.get("layers.do." + action, ShortcutTexts.of(texts, "D"));
    Button button =
        Buttons.icon(
            icon,
            text,
            () -> {
              requestFocus();
              run.run();
            });

    button.setFocusTraversable(false);
    return button;
  }

  private HBox values() {
    HBox line = LabelFactory.line(5);
    if (built.layer() instanceof LayerSpec.Activation own) {
      line.getChildren().addAll(replacements(own, false), replacements(own, true));
    }
    for (LayerValue value : LayerValue.of(built.layer())) {
      TextField field = field(fields.size(), value.key().equals(LayerValue.RATE));
      field.setAccessibleText(name + " " + (index + 1) + ", " + texts.get(value.key()));
      Label label = LabelFactory.caption(texts.get(value.key()));
      label.setMinWidth(fields.isEmpty() ? 56 : USE_PREF_SIZE);
      label.setAlignment(Pos.CENTER_RIGHT);
      HBox.setMargin(field, new Insets(0, 7, 0, 0));
      fields.add(field);
      line.getChildren().addAll(label, field);
    }
    return line;
  }

  private MenuButton replacements(LayerSpec.Activation own, boolean everywhere) {
    MenuButton menu =
        new MenuButton(texts.get(everywhere ? "layers.replaceAll" : "layers.replace", name));
    for (LayerSpec.Activation other : EnumSet.complementOf(EnumSet.of(own))) {
      String title = texts.get("layers.kind." + other.keyword());
      menu.getItems()
          .add(Buttons.menuItem(title, () -> editor.replaceActivation(index, other, everywhere)));
    }
    return menu;
  }

  /** An emptied field keeps its last number, which it shows as its prompt. */
  private TextField field(int position, boolean decimal) {
    TextField field = new TextField();
    String allowed = decimal ? "\\d?([.,]\\d{0,9})?" : "\\d{0,5}";
    field.setTextFormatter(
        new TextFormatter<>(change -> change.getControlNewText().matches(allowed) ? change : null));
    Nodes.fixWidth(field, position == 0 ? 52 : 34);
    field
        .textProperty()
        .addListener((o, before, typed) -> {
          if (!updating && !typed.isEmpty()) {
            editor.set(index, currentValues().get(position), numberOf(typed));
          }
        });
    field.focusedProperty().addListener((o, before, focused) -> showValues(!focused));
    return field;
  }

  private static double numberOf(String typed) {
    return LocalFormats.parse("0" + typed);
  }

  private List<LayerValue> currentValues() {
    return LayerValue.of(editor.draft().rows().get(index).layer());
  }

  /** Whether the draft still has a layer of this kind here. If not, the row must be replaced. */
  boolean fitsDraft() {
    List<LayerDraft.Row> rows = editor.draft().rows();
    return index < rows.size()
        && rows.get(index).nested() == built.nested()
        && rows.get(index).layer().keyword().equals(built.layer().keyword());
  }

  void update() {
    boolean selected = editor.selected() == index;
    pseudoClassStateChanged(SELECTED, selected);
    // Tab visits only the selected row, and the arrow keys the others.
    setFocusTraversable(selected);
    fields.forEach(field -> field.setFocusTraversable(selected));
    up.setDisable(!editor.draft().canMove(index, true));
    down.setDisable(!editor.draft().canMove(index, false));
    showValues(false);
    showFigures(editor.figuresOf(index));
    Optional<Problem> problem = editor.problem().filter(any -> editor.faultyRow() == index);
    fault.setText(problem.map(known -> FailureMessage.happened(texts, known)).orElse(""));
    Nodes.mark(this, "wrong", problem.isPresent());
    setAccessibleText(
        String.join(", ", name + " " + (index + 1), shape.getText(), fault.getText()));
  }

  /** Leaves alone what the user is typing, unless the field was {@code left}. */
  private void showValues(boolean left) {
    updating = true;
    for (int i = 0; fitsDraft() && i < fields.size(); i++) {
      TextField field = fields.get(i);
      double number = currentValues().get(i).number();
      String text = texts.formats().shortest(number);
      if (left || (!text.equals(field.getPromptText()) && !hasNumber(field, number))) {
        field.setText(text);
      }
      field.setPromptText(text);
    }
    updating = false;
  }

  private static boolean hasNumber(TextField field, double number) {
    return !field.getText().isEmpty() && numberOf(field.getText()) == number;
  }

  /** The parameters of a block are those of its shortcut. */
  private void showFigures(List<LayerView> layers) {
    long count = layers.stream().mapToLong(LayerView::parameters).sum();
    shape.setText(
        layers.isEmpty() ? LocalFormats.NONE : NetworkDiagram.shapeOf(layers.get(0).outputShape()));
    parameters.setText(count == 0 ? "" : texts.formats().integer(count));
  }
}
