package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.ErrorMark;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import javafx.collections.ListChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** The hyperparameters that a new search varies, and a button that adds one. */
final class VariedHyperparameterRows extends VBox {
  private final NewSearchViewModel form;
  private final Translations texts;
  private final SearchTexts searchTexts;
  private final VBox rows = new VBox(10);
  private final Label error = LabelFactory.optional("field-hint", "wrong");
  private final MenuButton add;

  VariedHyperparameterRows(NewSearchViewModel form, SearchTexts searchTexts) {
    super(10);
    this.form = form;
    this.searchTexts = searchTexts;
    this.texts = searchTexts.texts();
    add = new MenuButton(texts.get("search.addRow"), new FontIcon(Material2AL.ADD));
    add.setId("add-hyperparameter");
    Label title = LabelFactory.of(texts.get("search.vary"), "card-title");
    Label hint = LabelFactory.wrapped(texts.get("search.vary.hint"), "field-hint");
    getChildren().addAll(title, hint, rows, error, add);
    form.varied().addListener((ListChangeListener<VariedHyperparameter>) change -> rowsChanged());
    rowsChanged();
  }

  /** Keeps the rows that are still there, so that they keep the focus. */
  private void rowsChanged() {
    rows.getChildren().removeIf(line -> !form.varied().contains(((RowView) line).row));
    for (VariedHyperparameter row :
        form.varied().subList(rows.getChildren().size(), form.varied().size())) {
      rows.getChildren().add(new RowView(row));
    }
    // The form's own listener has run already, before the new row existed.
    refresh();
  }

  private Optional<String> faultOf(String key) {
    return form.errorOf(key).or(() -> form.warningOf(key).map(fault -> fault.text(texts)));
  }

  /** Updates the offered hyperparameters, the errors and the warnings. */
  void refresh() {
    rows.getChildren().forEach(line -> ((RowView) line).update());
    error.setText(form.errorOf(NewSearchViewModel.SPACE).orElse(""));
    add.getItems().setAll(form.free().stream().map(this::item).toList());
    add.setDisable(form.free().isEmpty());
  }

  private MenuItem item(HyperparameterDefinition<?> hyperparameter) {
    return Buttons.menuItem(searchTexts.label(hyperparameter), () -> form.vary(hyperparameter));
  }

  /** One line of the form: a hyperparameter, the values to try, and a button that removes it. */
  private final class RowView extends VBox {
    private static final double NAME_WIDTH = 180;

    private final VariedHyperparameter row;
    private final ComboBox<HyperparameterDefinition<?>> choice = new ComboBox<>();
    private final TextField values = new TextField();
    private final Label note = LabelFactory.wrapped("", "field-hint");

    RowView(VariedHyperparameter row) {
      super(4);
      this.row = row;
      choice.setConverter(new ChoiceNames<>(searchTexts::label));
      choice.setAccessibleText(texts.get("search.hyperparameter"));
      choice.setMinWidth(NAME_WIDTH);
      choice.setPrefWidth(NAME_WIDTH);
      choice.getItems().setAll(List.of(row.hyperparameter().get()));
      choice.valueProperty().bindBidirectional(row.hyperparameter());
      values.textProperty().bindBidirectional(row.values());
      values.getStyleClass().add("mono");
      HBox.setHgrow(values, Priority.ALWAYS);
      Button remove =
          Buttons.icon(
              Material2AL.CLOSE, texts.get("search.removeRow"), () -> form.varied().remove(row));
      getChildren().addAll(LabelFactory.line(8, choice, values, remove), note);
    }

    /** Updates the offered hyperparameters and the note. */
    void update() {
      List<HyperparameterDefinition<?>> free = form.free();
      HyperparameterDefinition<?> own = row.hyperparameter().get();
      offer(
          HyperparameterCatalog.all().stream()
              .filter(known -> known == own || free.contains(known))
              .toList());
      values.setAccessibleText(texts.get("search.valuesOf", searchTexts.label(own)));
      ErrorMark.show(values, note, faultOf(row.key()), own.help(texts.locale()));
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
}
