package io.trainyard.desktop.control;

import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;

/** The keyboard shortcuts, and where to find help. */
public final class KeyboardShortcutsCard {
  private KeyboardShortcutsCard() {}

  /** A row: the text key without {@code help.}, and the keys. */
  private record Key(String name, String keys) {}

  private static List<Key> keys(Translations texts) {
    String pages = ShortcutTexts.of(texts, "1") + " … " + ShortcutTexts.of(texts, "4");
    return List.of(
        new Key("places", pages),
        new Key("find", ShortcutTexts.of(texts, "K")),
        new Key("train", ShortcutTexts.of(texts, "N")),
        new Key("settings", ShortcutTexts.of(texts, ",")),
        new Key("this", "F1"),
        new Key("command", "trainyard --help"));
  }

  public static TitledCard of(Translations texts) {
    GridPane grid = new GridPane();
    grid.setHgap(20);
    grid.setVgap(7);
    int row = 0;
    for (Key key : keys(texts)) {
      Label keys = LabelFactory.of(key.keys(), "mono");
      keys.setMinWidth(Label.USE_PREF_SIZE);
      grid.add(keys, 0, row);
      grid.add(LabelFactory.wrapped(texts.get("help." + key.name()), "muted"), 1, row++);
    }
    return new TitledCard(texts.get("help.title"), grid);
  }
}
