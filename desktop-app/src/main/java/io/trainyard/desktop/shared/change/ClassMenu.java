package io.trainyard.desktop.shared.change;

import io.trainyard.desktop.control.NameDialog;
import io.trainyard.desktop.text.Translations;
import java.util.function.Consumer;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/** The name of a class or tag, as a menu that renames or merges it. Use it on the JavaFX thread. */
public final class ClassMenu extends MenuButton {
  private final DatasetChanges changes;
  private final Translations texts;
  private final String stored;
  private final InvalidationListener listener = any -> showName();

  /**
   * Creates the menu.
   *
   * @param stored the name in the dataset
   */
  public ClassMenu(DatasetChanges changes, String stored) {
    this.changes = changes;
    this.texts = changes.context().texts();
    this.stored = stored;
    setMnemonicParsing(false);
    setAccessibleText(texts.get("change.class", stored));
    getStyleClass().addAll("small", "class-menu");
    // An empty menu would not open.
    getItems().add(new MenuItem(""));
    setOnShowing(event -> fill());
    changes.draft().addListener(new WeakInvalidationListener(listener));
    showName();
  }

  private String name() {
    return changes.draft().get().nameOf(stored);
  }

  private void showName() {
    setText(name().equals(stored) ? stored : stored + " → " + name());
  }

  private void fill() {
    String title = texts.get("change.rename");
    MenuItem rename = new MenuItem(title + "…");
    Consumer<String> renameTo = changes.selection().guardAnswer(this::rename);
    rename.setOnAction(
        event -> NameDialog.ask(this, texts, title, name(), text -> true).ifPresent(renameTo));
    getItems().setAll(rename, new SeparatorMenuItem());
    for (String other : changes.labels().names(changes.draft().get())) {
      if (!other.equals(name())) {
        MenuItem merge = new MenuItem(texts.get("change.merge", other));
        merge.setMnemonicParsing(false);
        merge.setOnAction(event -> renameTo.accept(other));
        getItems().add(merge);
      }
    }
  }

  private void rename(String to) {
    changes.change(draft -> draft.renamed(name(), to, changes.labels()));
  }
}
