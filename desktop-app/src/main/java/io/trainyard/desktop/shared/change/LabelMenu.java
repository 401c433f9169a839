package io.trainyard.desktop.shared.change;

import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.NameDialog;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/** Offers the classes or tags of a dataset, and a label to type. */
public final class LabelMenu extends MenuButton {
  private final DatasetChanges changes;
  private final Supplier<String> current;
  private final Consumer<String> give;

  /** {@code current} gives the label that the item has so far. */
  public LabelMenu(
      DatasetChanges changes, String title, Supplier<String> current, Consumer<String> give) {
    super(title);
    this.changes = changes;
    this.current = current;
    this.give = give;
    getStyleClass().add("small");
    setMinWidth(USE_PREF_SIZE);
    Buttons.fillOnShowing(this, this::items);
    setOnShown(event -> {
      if (changes.labels().numbers()) {
        hide();
        Platform.runLater(changes.selection().guardAction(this::typeNumber));
      }
    });
  }

  private List<MenuItem> items() {
    LabelSet labels = changes.labels();
    List<String> names = labels.names(changes.draft().get());
    Consumer<String> pick =
        changes.selection().guardAnswer(name -> give.accept(labels.picked(current.get(), name)));
    List<MenuItem> items = new ArrayList<>();
    for (String name : names) {
      CheckMenuItem item = new CheckMenuItem(name);
      item.setMnemonicParsing(false);
      item.setSelected(labels.tags() && labels.parts(current.get()).contains(name));
      item.setOnAction(event -> pick.accept(name));
      items.add(item);
    }
    Translations texts = changes.context().texts();
    String title = prompt();
    MenuItem typed =
        Buttons.menuItem(
            title + "…",
            () -> NameDialog.ask(this, texts, title, "", text -> true).ifPresent(pick));
    items.add(typed);
    return items;
  }

  private void typeNumber() {
    Translations texts = changes.context().texts();
    LocalFormats formats = texts.formats();

    Consumer<String> typed = changes.selection().guardAnswer(give);
    NameDialog.ask(this, texts, prompt(), "", text -> formats.readNumber(text).isPresent())
        .flatMap(formats::readNumber)
        .ifPresent(typed);
  }

  private String prompt() {
    LabelType label =
        changes
            .versions()
            .get()
            .map(versions -> LabelType.of(versions.shown()))
            .orElseGet(() -> LabelType.of(null, List.of()));
    return LabelPresenters.of(label).prompt(changes.context().texts(), label);
  }
}
