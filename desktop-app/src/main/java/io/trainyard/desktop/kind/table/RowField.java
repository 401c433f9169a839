package io.trainyard.desktop.kind.table;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.dataset.YesNoWords;
import io.trainyard.desktop.control.ErrorMark;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.VBox;
import org.controlsfx.control.PrefixSelectionComboBox;
import org.jspecify.annotations.Nullable;

/**
 * The input for one column: a text field for numbers and dates, a choice for words, a box for
 * sentences. It may stay empty.
 */
final class RowField {
  private static final int TEXT_ROWS = 5;

  private final String name;
  private final String example;
  private String start;
  private final String empty;
  private final Control control;
  private final Label note = LabelFactory.optional("field-hint");

  RowField(InputColumn input, Translations texts, Runnable onChange) {
    this.name = input.name();
    this.example = input.example();
    this.start = example;
    this.empty = texts.get("models.row.empty");
    List<String> words = words(input);
    this.control = words.isEmpty() ? textField(onChange) : newChoice(words, onChange);
    control.setAccessibleText(input.name());
    control.setMaxWidth(Double.MAX_VALUE);
    showExample();
  }

  /** Creates the box for a column of sentences, with its example. */
  RowField(TextColumn column, Runnable onChange) {
    this.name = column.name();
    this.example = column.example();
    this.start = example;
    this.empty = "";
    TextArea box = new TextArea(example);
    box.setWrapText(true);
    box.setPrefRowCount(TEXT_ROWS);
    box.setPrefColumnCount(0);
    box.setAccessibleText(name);
    box.textProperty().addListener((o, before, now) -> onChange.run());
    KeyboardFocus.leaveOnTab(box);
    box.focusedProperty().addListener((o, before, now) -> selectExample(box));
    this.control = box;
  }

  /** Selects the example, so that typing replaces it. */
  private void selectExample(TextArea box) {
    if (box.isFocused() && box.getText().equals(start)) {
      box.selectAll();
    }
  }

  /** The words to choose from; empty for a text field. */
  private static List<String> words(InputColumn input) {
    if (input instanceof InputColumn.CategoryInput category) {
      // Other lists and codes mean something, too, so they can be typed.
      return category.parts().isEmpty() ? category.words() : List.of();
    }
    boolean opposites =
        input instanceof InputColumn.NumberInput number
            && number.syntax() == NumericColumnFormat.YES_NO;
    YesNoWords words = YesNoWords.of(input.example());
    List<String> both = List.of(words.yes(), words.no());
    return opposites && both.contains(input.example()) ? both : List.of();
  }

  private static TextField textField(Runnable onChange) {
    TextField field = new TextField();
    field.textProperty().addListener((o, before, now) -> onChange.run());
    return field;
  }

  private ComboBox<String> newChoice(List<String> words, Runnable onChange) {
    ComboBox<String> choice = new PrefixSelectionComboBox<>();
    List<String> all = new ArrayList<>(words);
    all.add(empty);
    choice.getItems().setAll(all);
    choice.valueProperty().addListener((o, before, now) -> onChange.run());
    return choice;
  }

  Control control() {
    return control;
  }

  /** The control, and below it what is wrong with its cell. */
  Node withNote() {
    return new VBox(2, control, note);
  }

  void markUnreadable(boolean unreadable, Translations texts) {
    Optional<String> error =
        unreadable ? Optional.of(texts.get("models.row.unreadable", example)) : Optional.empty();
    ErrorMark.show(control, note, error, "");
  }

  String name() {
    return name;
  }

  void showExample() {
    show(start);
  }

  /** Makes a cell of the dataset the example, even if it is a word that the model does not know. */
  void startWith(String cell) {
    start = cell.strip();
    if (control instanceof ComboBox<?>
        && !start.isEmpty()
        && !choice().getItems().contains(start)) {
      choice().getItems().addFirst(start);
    }
    showExample();
  }

  @SuppressWarnings("unchecked") // Only words are chosen.
  private ComboBox<String> choice() {
    return (ComboBox<String>) control;
  }

  void clear() {
    show("");
  }

  void show(String value) {
    if (control instanceof TextInputControl field) {
      field.setText(value);
    } else {
      choice().setValue(choice().getItems().contains(value) ? value : empty);
    }
  }

  /** The cell as typed or chosen; null if it is empty. */
  @Nullable String value() {
    String value =
        control instanceof TextInputControl field
            ? field.getText().strip()
            : String.valueOf(choice().getValue());
    return value.isEmpty() || value.equals(empty) ? null : value;
  }
}
