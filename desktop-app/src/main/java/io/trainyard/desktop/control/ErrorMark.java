package io.trainyard.desktop.control;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;

/** Marks a control whose input is wrong, and says why in the note below it. */
public final class ErrorMark {

  private ErrorMark() {}

  /** Shows the error, or the hint if there is none. */
  public static void show(Node control, Label note, Optional<String> error, String hint) {
    String text = error.orElse(hint);
    note.setText(text);
    control.setAccessibleHelp(text);
    Nodes.mark(control, "wrong", error.isPresent());
    Nodes.mark(note, "wrong", error.isPresent());
  }
}
