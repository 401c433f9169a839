package io.trainyard.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;

class ButtonsTest {
  private static final String NAME = "my_photos";

  @Test
  void aNameKeepsItsUnderscore() throws Exception {
    WindowThread.start();

    assertThat(WindowThread.get(() -> shownText(Buttons.of(NAME, () -> {})))).isEqualTo(NAME);
    assertThat(WindowThread.get(() -> shownText(Buttons.toggle("id", NAME)))).isEqualTo(NAME);
    assertThat(WindowThread.get(() -> shownText(menu()))).isEqualTo(NAME);
    assertThat(Buttons.menuItem(NAME, () -> {}).isMnemonicParsing()).isFalse();
  }

  private static MenuButton menu() {
    MenuButton menu = new MenuButton(NAME);
    Buttons.fillOnShowing(menu, List::of);
    return menu;
  }

  private static String shownText(Labeled control) {
    VBox root = new VBox(control);
    Scene scene = new Scene(root, 300, 100);
    scene.getRoot().applyCss();
    root.layout();
    return ((Text) control.lookup(".text")).getText();
  }
}
