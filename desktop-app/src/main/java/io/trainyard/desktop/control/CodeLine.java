package io.trainyard.desktop.control;

import io.trainyard.desktop.text.Translations;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.material2.Material2AL;

/** A line of code or a command, with a button that copies it. */
public final class CodeLine extends HBox {

  public CodeLine(Translations texts, String code) {
    super(
        8,
        LabelFactory.wrapped(code, "mono"),
        Buttons.icon(
            Material2AL.CONTENT_COPY,
            texts.get("script.copy", code),
            () -> ClipboardText.copy(code)));
    getStyleClass().add("code-line");
    setMaxWidth(USE_PREF_SIZE);
  }
}
