package io.trainyard.desktop.shared.change;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.NameDialog;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/** The name of a class or tag, as a menu that renames or merges it. */
public final class ClassMenu extends MenuButton {
  private final DatasetChanges changes;
  private final Translations texts;
  private final String stored;
  private final InvalidationListener listener = any -> showName();

  /** {@code stored} is the name that the class has in the dataset. */
  public ClassMenu(DatasetChanges changes, String stored) {
    this.changes = changes;
    this.texts = changes.context().texts();
    this.stored = stored;
    setMnemonicParsing(false);
    setAccessibleText(texts.get("change.class", stored));
    getStyleClass().addAll("small", "class-menu");
    Buttons.fillOnShowing(this, this::items);
    changes.draft().addListener(new WeakInvalidationListener(listener));
    showName();
  }

  private String name() {
    return changes.draft().get().nameOf(stored);
  }

  private void showName() {
    setText(name().equals(stored) ? stored : stored + " → " + name());
  }

  private List<MenuItem> items() {
    String title = texts.get("change.rename");
    Consumer<String> renameTo = changes.selection().guardAnswer(this::rename);
    Runnable ask =
        () -> NameDialog.ask(this, texts, title, name(), text -> true).ifPresent(renameTo);
    List<MenuItem> items =
        new ArrayList<>(List.of(Buttons.menuItem(title + "…", ask), new SeparatorMenuItem()));
    for (String other : changes.labels().names(changes.draft().get())) {
      if (!other.equals(name())) {
        MenuItem merge =
            Buttons.menuItem(texts.get("change.merge", other), () -> renameTo.accept(other));
        merge.setMnemonicParsing(false);
        items.add(merge);
      }
    }
    return items;
  }

  private void rename(String to) {
    changes.change(draft -> draft.renamed(name(), to, changes.labels()));
  }
}
