package io.trainyard.desktop.control;

import java.util.Optional;
import javafx.beans.property.StringProperty;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/** A control below its name, with a hint or an error below it. */
public final class FormField extends VBox {
  private final Control control;
  private final Label note = LabelFactory.optional("field-hint");

  public FormField(String id, String title, Control control) {
    super(5);
    this.control = control;
    Label label = LabelFactory.of(title, "field-label");
    label.setLabelFor(control);
    control.setId(id);
    control.setMaxWidth(Double.MAX_VALUE);
    getChildren().addAll(label, control, note);
    setMinWidth(0);
  }

  public static FormField ofText(String id, String title, StringProperty value) {
    TextField field = new TextField();
    field.textProperty().bindBidirectional(value);
    return new FormField(id, title, field);
  }

  /** Sets the text that an empty text field shows in grey. */
  public void setPrompt(String text) {
    if (control instanceof TextField field) {
      field.setPromptText(text);
    }
  }

  /** Shows the error, or the hint if there is none. */
  public void show(Optional<String> error, String hint) {
    ErrorMark.show(control, note, error, hint);
  }
}
