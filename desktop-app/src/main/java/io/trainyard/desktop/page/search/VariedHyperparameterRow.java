package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.ErrorMark;
import io.trainyard.desktop.control.LabelFactory;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;

/** One line of the form: a hyperparameter, the values to try, and a button that removes it. */
final class VariedHyperparameterRow extends VBox {
  private static final double NAME_WIDTH = 180;

  private final VariedHyperparameter row;
  private final SearchTexts searchTexts;
  private final ComboBox<HyperparameterDefinition<?>> choice = new ComboBox<>();
  private final TextField values = new TextField();
  private final Label note = LabelFactory.wrapped("", "field-hint");

  VariedHyperparameterRow(VariedHyperparameter row, SearchTexts searchTexts, Runnable remove) {
    super(4);
    this.row = row;
    this.searchTexts = searchTexts;
    choice.setConverter(new ChoiceNames<>(searchTexts::label));
    choice.setAccessibleText(searchTexts.texts().get("search.hyperparameter"));
    choice.setMinWidth(NAME_WIDTH);
    choice.setPrefWidth(NAME_WIDTH);
    choice.getItems().setAll(List.of(row.hyperparameter().get()));
    choice.valueProperty().bindBidirectional(row.hyperparameter());
    values.textProperty().bindBidirectional(row.values());
    values.getStyleClass().add("mono");
    HBox.setHgrow(values, Priority.ALWAYS);
    getChildren()
        .addAll(
            LabelFactory.line(
                8,
                choice,
                values,
                Buttons.icon(
                    Material2AL.CLOSE, searchTexts.texts().get("search.removeRow"), remove)),
            note);
  }

  VariedHyperparameter row() {
    return row;
  }

  /**
   * Updates the offered hyperparameters and the note.
   *
   * @param free those that no other row varies
   * @param error what is wrong with the values
   */
  void show(List<HyperparameterDefinition<?>> free, Optional<String> error) {
    HyperparameterDefinition<?> own = row.hyperparameter().get();
    offer(
        HyperparameterCatalog.all().stream()
            .filter(known -> known == own || free.contains(known))
            .toList());
    values.setAccessibleText(searchTexts.texts().get("search.valuesOf", searchTexts.label(own)));
    ErrorMark.show(values, note, error, own.help(searchTexts.texts().locale()));
  }

  /** Adds and removes single items, because replacing all would clear the choice for a moment. */
  private void offer(List<HyperparameterDefinition<?>> offered) {
    choice.getItems().removeIf(item -> !offered.contains(item));
    for (int i = 0; i < offered.size(); i++) {
      if (!choice.getItems().contains(offered.get(i))) {
        choice.getItems().add(i, offered.get(i));
      }
    }
  }
}
