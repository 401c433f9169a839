package io.trainyard.desktop.page.change;

import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/** Offers the classes or tags of a dataset, and a label to type. Use it on the JavaFX thread. */
public final class LabelMenu extends MenuButton {
  private static final String NUMBER = "-?\\d+([.,]\\d+)?";

  private final DatasetChanges changes;
  private final Supplier<String> current;
  private final Consumer<String> give;

  /**
   * Creates the menu.
   *
   * @param current the label that the item has so far
   */
  public LabelMenu(
      DatasetChanges changes, String title, Supplier<String> current, Consumer<String> give) {
    super(title);
    this.changes = changes;
    this.current = current;
    this.give = give;
    getStyleClass().add("small");
    setMinWidth(USE_PREF_SIZE);
    // An empty menu would not open.
    getItems().add(new MenuItem(""));
    setOnShowing(event -> fill());
  }

  private void fill() {
    LabelSet labels = changes.labels();
    List<String> names = labels.names(changes.draft().get());
    getItems().clear();
    for (String name : names) {
      CheckMenuItem item = new CheckMenuItem(name);
      item.setMnemonicParsing(false);
      item.setSelected(labels.tags() && labels.parts(current.get()).contains(name));
      item.setOnAction(event -> give.accept(labels.picked(current.get(), name)));
      getItems().add(item);
    }
    String key =
        labels.numbers() ? "change.number" : labels.tags() ? "change.newTag" : "change.newClass";
    String title = changes.context().texts().get(key);
    MenuItem typed = new MenuItem(title + "…");
    typed.setOnAction(event -> type(title, labels));
    getItems().add(typed);
  }

  private void type(String title, LabelSet labels) {
    Translations texts = changes.context().texts();
    if (labels.numbers()) {
      // "250,000" could be read in two ways.
      String grouped = ".*[" + texts.formats().integer(1000).charAt(1) + "]\\d{3}";
      NameDialog.ask(this, texts, title, "", text -> text.matches(NUMBER) && !text.matches(grouped))
          .ifPresent(text -> give.accept(text.replace(',', '.')));
    } else {
      NameDialog.ask(this, texts, title, "", text -> true)
          .ifPresent(name -> give.accept(labels.picked(current.get(), name)));
    }
  }
}
