package io.trainyard.desktop.page.training.layers;

import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.ErrorMark;
import io.trainyard.desktop.control.KeyFigureLabel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ShortcutTexts;
import io.trainyard.desktop.shared.network.NetworkDiagram;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.event.ActionEvent;
import javafx.event.Event;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Alert;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.WindowEvent;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** Edits the layers of a network, with its diagram and its figures. For one use. */
public final class LayerEditorDialog {
  private final Translations texts;
  private final LayerEditorViewModel editor;
  private final Dialog<ButtonType> dialog = new Dialog<>();
  private final NetworkDiagram diagram;
  private final LayerTable table;
  private final KeyFigureLabel parameters;
  private final KeyFigureLabel time;
  private final MenuButton add;
  private final Button undo;
  private final Button redo;
  private final Button reset;
  private final TextField text = new TextField();
  private final Label note = LabelFactory.wrapped("", "field-hint");
  private String shownText = "";
  private boolean writing;

  /** With {@code encoder}, the layers follow a pretrained encoder. */
  public LayerEditorDialog(Translations texts, LayerEditorViewModel editor, boolean encoder) {
    this.texts = texts;
    this.editor = editor;
    diagram = new NetworkDiagram(editor.model(), encoder);
    table = new LayerTable(texts, editor);
    parameters = new KeyFigureLabel(texts.get("layers.column.parameters"));
    time = new KeyFigureLabel(texts.get("layers.time"));
    add = menu("layers-add", "layers.add", Stream.empty());
    Buttons.fillOnShowing(add, () -> editor.addable().stream().map(this::addItem).toList());
    undo = Buttons.withId("layers-undo", texts.get("change.undo"), editor::undo);
    redo = Buttons.withId("layers-redo", texts.get("layers.redo"), editor::redo);
    reset = Buttons.withId("layers-reset", texts.get("layers.reset"), editor::reset);
    dialog.setTitle(
        texts.get(encoder ? "layers.title.pretrained" : "layers.title", editor.model().name()));
    build();
    editor.changes().addListener((o, before, now) -> update());
    update();
  }

  /** Opens the dialog. {@code onApply} gets the layers, or an empty text for the default. */
  public void show(Node over, Consumer<String> onApply) {
    dialog.initOwner(over.getScene().getWindow());
    applyButton().addEventHandler(ActionEvent.ACTION, event -> onApply.accept(editor.result()));
    DialogPane pane = dialog.getDialogPane();
    // Escape presses Cancel. The dialog's own request to close comes too late to keep its window.
    pane.lookupButton(pane.getButtonTypes().get(1))
        .addEventFilter(ActionEvent.ACTION, this::confirmClosing);
    pane.getScene()
        .getWindow()
        .addEventFilter(WindowEvent.WINDOW_CLOSE_REQUEST, this::confirmClosing);
    dialog.show();
    add.requestFocus();
  }

  private void confirmClosing(Event closing) {
    if (editor.isEdited()) {
      Alert question =
          ConfirmationDialogs.question(
              texts,
              texts.get("layers.discard"),
              texts.get("layers.discard.text"),
              texts.get("layers.discard.yes"));
      question
          .getButtonTypes()
          .set(1, new ButtonType(texts.get("layers.discard.no"), ButtonData.CANCEL_CLOSE));
      ConfirmationDialogs.preferNo(question);
      if (!ConfirmationDialogs.isConfirmed(table, question)) {
        closing.consume();
      }
    }
  }

  private void build() {
    VBox content = new VBox(12, overview(), toolBar(), table, new VBox(4, textLine(), note));
    VBox.setVgrow(table, Priority.ALWAYS);
    note.setId("layers-note");
    DialogPane pane = dialog.getDialogPane();
    pane.setId("layer-editor");
    pane.setContent(content);
    pane.setPrefSize(1000, 680);
    pane.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    StyleSheets.addTo(pane, "page/training/layers/layers.css");
    ConfirmationDialogs.setAnswers(texts, pane, texts.get("change.apply"));
    applyButton().getStyleClass().add("primary");
    dialog.setResizable(true);
  }

  private Node applyButton() {
    return dialog.getDialogPane().lookupButton(dialog.getDialogPane().getButtonTypes().get(0));
  }

  private Node overview() {
    diagram.setMinHeight(128);
    Nodes.fillWidth(diagram);
    VBox figures = new VBox(12, parameters, time);
    figures.setAlignment(Pos.CENTER_LEFT);
    Nodes.fixWidth(figures, 190);
    return new HBox(20, diagram, figures);
  }

  private Node toolBar() {
    add.setGraphic(new FontIcon(Material2AL.ADD));
    MenuButton presets =
        menu("layers-presets", "layers.presets", editor.presets().stream().map(this::presetItem));
    Nodes.setShown(presets, !editor.presets().isEmpty());
    return LabelFactory.line(8, add, presets, LabelFactory.spacer(), undo, redo, reset);
  }

  private MenuButton menu(String id, String key, Stream<MenuItem> items) {
    MenuButton menu = new MenuButton(texts.get(key), null, items.toArray(MenuItem[]::new));
    menu.setId(id);
    return menu;
  }

  private MenuItem addItem(LayerSpec layer) {
    MenuItem item =
        Buttons.menuItem(
            texts.get("layers.kind." + layer.keyword()),
            () -> {
              editor.add(layer);
              table.focusSelected();
            });
    item.setDisable(editor.withAdded(layer).isEmpty());
    return item;
  }

  private MenuItem presetItem(LayerPreset preset) {
    return Buttons.menuItem(texts.of("layers.preset.", preset), () -> editor.use(preset));
  }

  private Node textLine() {
    text.setId("layers-text");
    text.setAccessibleText(texts.get("layers.text"));
    text.textProperty()
        .addListener((o, before, typed) -> {
          if (!writing) {
            writing = true;
            editor.type(typed);
            writing = false;
          }
        });
    Nodes.fillWidth(text);
    Button copy =
        Buttons.withId(
            "layers-copy", texts.get("layers.copy"), () -> ClipboardText.copy(text.getText()));
    return LabelFactory.line(8, LabelFactory.of("--layers", "muted", "layer-option"), text, copy);
  }

  private void update() {
    table.update();
    showNetwork();
    showText();
    undo.setDisable(!editor.canUndo());
    redo.setDisable(!editor.canRedo());
    reset.setDisable(!editor.canReset());
    applyButton().setDisable(!editor.canApply());
  }

  /** While the layers do not fit, the diagram of the last ones that did is dimmed. */
  private void showNetwork() {
    editor.lastNetwork().ifPresent(known -> diagram.show(known.inputShape(), known.table()));
    boolean faulty =
        editor.draft().rows().isEmpty()
            || (editor.problem().isPresent() && editor.network().isEmpty());
    Nodes.mark(diagram, "stale", faulty);
    diagram.mark(faulty ? 0 : editor.selected() + 1);
    Optional<NetworkPreview> known = editor.lastNetwork().filter(any -> !faulty);
    LocalFormats formats = texts.formats();
    parameters.show(known.map(it -> formats.integer(it.parameters())).orElse(LocalFormats.NONE));
    time.show(
        editor
            .expectedTime()
            .filter(any -> !faulty)
            .map(formats::expected)
            .orElse(LocalFormats.NONE));
  }

  /** What the user has typed stays as it is until the rows change in another way. */
  private void showText() {
    boolean mended = text.getStyleClass().contains("wrong") && editor.textProblem().isEmpty();
    if (!writing && (mended || !shownText.equals(editor.draft().text()))) {
      writing = true;
      text.setText(editor.draft().text());
      writing = false;
    }
    shownText = editor.draft().text();
    Optional<String> problem =
        editor.textProblem().or(editor::problem).map(it -> FailureMessage.happened(texts, it));
    String hint = editor.draft().rows().isEmpty() ? "layers.empty" : "layers.keys";
    ErrorMark.show(text, note, problem, texts.get(hint, ShortcutTexts.of(texts, "Z")));
    Nodes.mark(text, "wrong", editor.textProblem().isPresent());
  }

  private void pressed(KeyEvent key) {
    boolean again = key.getCode() == KeyCode.Y || (key.getCode() == KeyCode.Z && key.isShiftDown());
    if (key.isShortcutDown() && again) {
      editor.redo();
    } else if (key.isShortcutDown() && key.getCode() == KeyCode.Z) {
      editor.undo();
    } else if (key.getCode() == KeyCode.INSERT && !key.isShiftDown() && !key.isShortcutDown()) {
      add.requestFocus();
      add.show();
    } else {
      return;
    }
    key.consume();
  }
}
