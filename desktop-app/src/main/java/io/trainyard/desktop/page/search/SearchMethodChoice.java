package io.trainyard.desktop.page.search;

import io.trainyard.contract.search.SearchMethod;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;

/** The choice of a search method, each with a sentence that explains it. */
final class SearchMethodChoice extends VBox {
  private final Translations texts;
  private final ObjectProperty<SearchMethod> method;
  private final Label error = LabelFactory.optional("field-hint", "wrong");

  SearchMethodChoice(Translations texts, ObjectProperty<SearchMethod> method) {
    super(8);
    this.texts = texts;
    this.method = method;
    ToggleGroup group = new ToggleGroup();
    for (SearchMethod known : SearchMethod.values()) {
      getChildren().add(line(known, group));
    }
    getChildren().add(error);
  }

  private Node line(SearchMethod known, ToggleGroup group) {
    String key = "search.method." + known.name().toLowerCase(Locale.ROOT);
    RadioButton button = new RadioButton(texts.get(key));
    button.setId("method-" + known.name().toLowerCase(Locale.ROOT));
    button.setToggleGroup(group);
    button.setSelected(method.get() == known);
    button.setAccessibleHelp(texts.get(key + ".text"));
    button.setOnAction(event -> method.set(known));
    return new VBox(3, button, LabelFactory.wrapped(texts.get(key + ".text"), "field-hint"));
  }

  void show(Optional<String> problem) {
    error.setText(problem.orElse(""));
  }
}
