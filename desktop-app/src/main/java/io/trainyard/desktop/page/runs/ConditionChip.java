package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.text.Translations;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;

/** A filter on one column. It applies while the user types, unless the text is no condition. */
final class ConditionChip extends HBox {
  private final TextField input;

  /** {@code onChange} gets the text, or null if the user removes the filter. */
  ConditionChip(
      FieldTexts names, RunField field, String text, Consumer<@Nullable String> onChange) {
    super(4);
    Translations texts = names.texts();
    String title = names.label(field);
    input = new TextField(text);
    input.setPromptText(texts.get("runs.condition.example"));
    input.setTooltip(new Tooltip(texts.get("runs.condition.help")));
    input.setAccessibleText(texts.get("runs.condition", title));
    input
        .textProperty()
        .addListener((o, before, now) -> {
          Nodes.mark(input, "wrong", !now.isBlank() && names.condition(field, now).isEmpty());
          onChange.accept(now);
        });
    Label label = LabelFactory.of(title);
    label.setMnemonicParsing(false);
    Button remove =
        Buttons.icon(
            Material2AL.CLOSE,
            texts.get("runs.condition.remove", title),
            () -> onChange.accept(null));
    getStyleClass().add("condition-chip");
    getChildren().addAll(label, input, remove);
  }

  void focusInput() {
    input.requestFocus();
  }
}
