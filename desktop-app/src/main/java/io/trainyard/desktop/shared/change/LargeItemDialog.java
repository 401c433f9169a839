package io.trainyard.desktop.shared.change;

import io.trainyard.contract.model.Explanation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.shared.explain.AnswerPane;
import io.trainyard.desktop.text.Translations;
import java.util.Optional;
import java.util.function.IntFunction;
import javafx.beans.value.ChangeListener;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Shows the items of a grid large, one after the other. For one use on the JavaFX thread. */
final class LargeItemDialog {
  private final Translations texts;
  private final ItemGrid grid;
  private final Dialog<ButtonType> dialog = new Dialog<>();
  private final Node previous;
  private final Node next;
  private final ButtonBase explain;
  private final AnswerPane<Explanation> explanation;
  private boolean explains;
  private int index;
  private boolean awaited;

  LargeItemDialog(PageContext context, ItemGrid grid, int first) {
    this.texts = context.texts();
    this.explanation = AnswerPane.ofExplanation(context.tasks(), texts);
    this.grid = grid;
    this.index = first;
    explain = button("explain.picture", ButtonBar.ButtonData.LEFT, this::toggleExplanation);
    explain.setId("explain-item");
    ButtonBar.setButtonUniformSize(explain, false);
    previous = button("shell.previous", ButtonBar.ButtonData.BACK_PREVIOUS, () -> move(-1));
    next = button("shell.next", ButtonBar.ButtonData.NEXT_FORWARD, () -> move(1));
    Buttons.addClose(dialog, texts.get("shell.close"));
    dialog.getDialogPane().addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
  }

  private ButtonBase button(String key, ButtonBar.ButtonData role, Runnable action) {
    return Buttons.inDialog(dialog, texts.get(key), role, action);
  }

  private void pressed(KeyEvent key) {
    if (key.getCode() == KeyCode.LEFT || key.getCode() == KeyCode.RIGHT) {
      key.consume();
      move(key.getCode() == KeyCode.LEFT ? -1 : 1);
    }
  }

  void show(Parent over) {
    // The next page of items arrives later.
    ChangeListener<Number> loaded =
        (o, before, now) -> {
          if (awaited) {
            draw();
          }
        };
    grid.redraws().addListener(loaded);
    dialog.setOnHidden(event -> {
      grid.redraws().removeListener(loaded);
      explanation.clear();
    });
    dialog.initOwner(over.getScene().getWindow());
    dialog.getDialogPane().getStylesheets().addAll(over.getStylesheets());
    draw();
    dialog.show();
  }

  private void move(int step) {
    index = Math.max(0, Math.min(grid.source().size() - 1, index + step));
    grid.moveTo(index, /* range= */ false);
    draw();
  }

  private void toggleExplanation() {
    explains = !explains;
    draw();
  }

  private void draw(ListedItem item) {
    Optional<IntFunction<Explanation>> wanted =
        item.explainable().filter(any -> explains).map(given -> given.question(item.review()));
    wanted.ifPresent(explanation::ask);
    explain.setVisible(item.explainable().isPresent());
    explain.setText(
        texts.get(
            explains
                ? "explain.hide"
                : item.drawing().isPresent() ? "explain.picture" : "explain.words"));
    dialog.setTitle(item.name());
    dialog
        .getDialogPane()
        .setContent(new ItemViews(texts).large(item, wanted.map(any -> explanation)));
  }

  private void draw() {
    Optional<ListedItem> item =
        index < grid.source().size() ? grid.source().at(index) : Optional.empty();
    awaited = item.isEmpty();
    explanation.clear();
    item.ifPresent(this::draw);
    previous.setDisable(index == 0);
    next.setDisable(index >= grid.source().size() - 1);
  }
}
