package io.trainyard.desktop.page;

import java.util.ArrayList;
import java.util.List;
import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.stage.Window;

/** Answers a question that blocks the JavaFX thread. */
public final class DialogAnswers {
  private DialogAnswers() {}

  /**
   * Runs an action on the JavaFX thread, and presses a button of the question that it opens.
   *
   * @param answer the beginning of the button's text
   * @return the texts of the question and of its buttons; empty if there was none
   */
  public static List<String> answer(String answer, Runnable action) {
    List<String> texts = new ArrayList<>();
    ListChangeListener<Window> opened = change -> Platform.runLater(() -> press(answer, texts));
    Window.getWindows().addListener(opened);
    try {
      action.run();
      return List.copyOf(texts);
    } finally {
      Window.getWindows().removeListener(opened);
      texts.add("over");
    }
  }

  private static void press(String answer, List<String> texts) {
    List<Window> windows = Window.getWindows();
    if (texts.isEmpty() && windows.getLast().getScene().getRoot() instanceof DialogPane pane) {
      texts.addAll(List.of(pane.getHeaderText(), pane.getContentText()));
      pane.getButtonTypes().forEach(type -> texts.add(type.getText()));
      pane.getButtonTypes().stream()
          .filter(type -> type.getText().startsWith(answer))
          .findFirst()
          .ifPresentOrElse(
              type -> ((Button) pane.lookupButton(type)).fire(), pane.getScene().getWindow()::hide);
    }
  }
}
