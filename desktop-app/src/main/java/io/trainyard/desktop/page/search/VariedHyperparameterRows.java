package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import java.util.Optional;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** The hyperparameters that a new search varies, and a button that adds one. */
final class VariedHyperparameterRows extends VBox {
  private final NewSearchViewModel form;
  private final SearchTexts searchTexts;
  private final VBox rows = new VBox(10);
  private final Label error = LabelFactory.optional("field-hint", "wrong");
  private final MenuButton add;

  VariedHyperparameterRows(NewSearchViewModel form, SearchTexts searchTexts) {
    super(10);
    this.form = form;
    this.searchTexts = searchTexts;
    add = new MenuButton(searchTexts.texts().get("search.addRow"), new FontIcon(Material2AL.ADD));
    add.setId("add-hyperparameter");
    Label title = LabelFactory.of(searchTexts.texts().get("search.vary"), "card-title");
    Label hint = LabelFactory.wrapped(searchTexts.texts().get("search.vary.hint"), "field-hint");
    getChildren().addAll(title, hint, rows, error, add);
    form.varied().addListener((ListChangeListener<VariedHyperparameter>) change -> rowsChanged());
    rowsChanged();
  }

  /** Keeps the rows that are still there, so that they keep the focus. */
  private void rowsChanged() {
    rows.getChildren()
        .removeIf(line -> !form.varied().contains(((VariedHyperparameterRow) line).row()));
    for (VariedHyperparameter row :
        form.varied().subList(rows.getChildren().size(), form.varied().size())) {
      rows.getChildren()
          .add(new VariedHyperparameterRow(row, searchTexts, () -> form.varied().remove(row)));
    }
    // The form hears of the change first, when a new row does not exist yet.
    refresh();
  }

  private Optional<String> faultOf(String key) {
    return form.errorOf(key)
        .or(() -> form.warningOf(key).map(fault -> fault.text(searchTexts.texts())));
  }

  /** Updates the offered hyperparameters, the errors and the warnings. */
  void refresh() {
    for (Node line : rows.getChildren()) {
      VariedHyperparameterRow row = (VariedHyperparameterRow) line;
      row.show(form.free(), faultOf(row.row().key()));
    }
    error.setText(form.errorOf(NewSearchViewModel.SPACE).orElse(""));
    add.getItems().setAll(form.free().stream().map(this::item).toList());
    add.setDisable(form.free().isEmpty());
  }

  private MenuItem item(HyperparameterDefinition<?> hyperparameter) {
    return Buttons.menuItem(searchTexts.label(hyperparameter), () -> form.vary(hyperparameter));
  }
}
