package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.Navigation;
import io.trainyard.desktop.context.PageName;
import java.util.Map;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.MouseButton;

/** The keys that work on every page. */
final class Shortcuts {
  private Shortcuts() {}

  static void bind(Scene scene, Navigation navigation, Runnable find, Runnable back) {
    Map<KeyCombination, Runnable> keys = scene.getAccelerators();
    keys.clear();
    for (PageName name : PageName.PLACES) {
      KeyCode digit = KeyCode.valueOf("DIGIT" + (PageName.PLACES.indexOf(name) + 1));
      keys.put(shortcut(digit), () -> navigation.open(name));
    }
    keys.put(shortcut(KeyCode.K), find);
    keys.put(shortcut(KeyCode.N), () -> navigation.open(PageName.TRAINING));
    keys.put(shortcut(KeyCode.COMMA), () -> navigation.open(PageName.SETTINGS));
    keys.put(new KeyCodeCombination(KeyCode.F1), () -> navigation.open(PageName.SETTINGS));
    keys.put(new KeyCodeCombination(KeyCode.LEFT, KeyCombination.ALT_DOWN), back);
    scene.setOnMouseClicked(click -> {
      if (click.getButton() == MouseButton.BACK) {
        back.run();
      }
    });
  }

  private static KeyCombination shortcut(KeyCode key) {
    return new KeyCodeCombination(key, KeyCombination.SHORTCUT_DOWN);
  }
}
