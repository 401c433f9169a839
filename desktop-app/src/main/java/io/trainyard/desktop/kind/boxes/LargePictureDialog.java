package io.trainyard.desktop.kind.boxes;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Shows the pictures of a gallery large, one after the other. For one use. */
final class LargePictureDialog {
  private static final double SHARE_OF_WINDOW = 0.7;

  private final List<BoxedPicture> pictures;
  private final Translations texts;
  private final Dialog<ButtonType> dialog = new Dialog<>();
  private final BoxView view;
  private final Label counts = LabelFactory.strong("");
  private int index;

  LargePictureDialog(List<BoxedPicture> pictures, Translations texts) {
    this.pictures = pictures;
    this.texts = texts;
    view = new BoxView(texts);
    VBox.setVgrow(view, Priority.ALWAYS);
    addButton("shell.previous", ButtonBar.ButtonData.BACK_PREVIOUS, -1);
    addButton("shell.next", ButtonBar.ButtonData.NEXT_FORWARD, 1);
    Buttons.addClose(dialog, texts.get("shell.close"));
    dialog.getDialogPane().setContent(new VBox(8, view, counts, BoxLegend.of(pictures, texts)));
    dialog.getDialogPane().addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    dialog.setResizable(true);
  }

  private void addButton(String key, ButtonBar.ButtonData role, int step) {
    Buttons.inDialog(dialog, texts.get(key), role, () -> moveTo(index + step));
  }

  private void pressed(KeyEvent key) {
    if (key.getCode() == KeyCode.LEFT || key.getCode() == KeyCode.RIGHT) {
      key.consume();
      moveTo(index + (key.getCode() == KeyCode.LEFT ? -1 : 1));
    }
  }

  void show(Node over, int first) {
    Window owner = over.getScene().getWindow();
    // The theme limits the width of a dialog, unless its content needs more.
    view.setMinSize(SHARE_OF_WINDOW * owner.getWidth(), SHARE_OF_WINDOW * owner.getHeight());
    dialog.initOwner(owner);
    moveTo(first);
    dialog.show();
  }

  private void moveTo(int next) {
    index = Math.floorMod(next, pictures.size());
    BoxedPicture picture = pictures.get(index);
    view.show(picture);
    counts.setText(new BoxTexts(texts).counts(picture.boxes()));
    dialog.setTitle(
        picture.name().isEmpty()
            ? texts.get("boxes.position", index + 1, pictures.size())
            : picture.name());
  }
}
