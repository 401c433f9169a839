package io.trainyard.desktop.control;

import java.util.List;
import java.util.function.Supplier;
import javafx.event.ActionEvent;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * Creates buttons and menu items. None has a mnemonic, which would hide an underscore in a name.
 */
public final class Buttons {
  private Buttons() {}

  public static Button of(String text, Runnable action) {
    Button button = new Button(text);
    button.setOnAction(event -> action.run());
    button.setMinWidth(Button.USE_PREF_SIZE);

    button.setMnemonicParsing(false);
    return button;
  }

  public static Button of(Ikon icon, String text, Runnable action) {
    Button button = of(text, action);
    button.setGraphic(new FontIcon(icon));
    return button;
  }

  public static Button withId(String id, String text, Runnable action) {
    Button button = of(text, action);
    button.setId(id);
    return button;
  }

  /** Returns the button for the main action of a page. */
  public static Button primary(Ikon icon, String text, Runnable action) {
    Button button = of(icon, text, action);
    button.getStyleClass().add("primary");
    return button;
  }

  /** Returns a button with only an icon. Screen readers and the tooltip use the text. */
  public static Button icon(Ikon icon, String text, Runnable action) {
    Button button = of(icon, "", action);
    button.getStyleClass().add("quiet");
    button.setAccessibleText(text);
    button.setTooltip(new Tooltip(text));
    return button;
  }

  /** Returns a button for use within a card or a line of text. */
  public static Button small(String text, Runnable action) {
    Button button = of(text, action);
    button.getStyleClass().add("small");
    return button;
  }

  /** Returns a button that stays pressed while its choice applies. */
  public static ToggleButton toggle(String id, String text) {
    ToggleButton button = new ToggleButton(text);
    button.setMnemonicParsing(false);
    button.setId(id);
    button.getStyleClass().add("choice");
    return button;
  }

  /** Creates the items of a menu each time that it opens. */
  public static void fillOnShowing(MenuButton menu, Supplier<List<MenuItem>> items) {
    menu.setMnemonicParsing(false);
    // An empty menu would not open.
    menu.getItems().add(new MenuItem(""));
    menu.setOnShowing(event -> menu.getItems().setAll(items.get()));
  }

  /** Returns a disabled item that says why a menu lacks something. */
  public static MenuItem menuHint(String text) {
    MenuItem item = menuItem(text, () -> {});
    item.setDisable(true);
    item.getStyleClass().add("hint");
    return item;
  }

  public static MenuItem menuItem(String text, Runnable action) {
    MenuItem item = new MenuItem(text);
    item.setMnemonicParsing(false);
    item.setOnAction(event -> action.run());
    return item;
  }

  /** Adds a button that leaves the dialog open. */
  public static ButtonBase inDialog(
      Dialog<?> dialog, String text, ButtonData role, Runnable action) {
    ButtonType type = new ButtonType(text, role);
    dialog.getDialogPane().getButtonTypes().add(type);
    ButtonBase button = (ButtonBase) dialog.getDialogPane().lookupButton(type);
    button.addEventFilter(
        ActionEvent.ACTION,
        event -> {
          event.consume();
          action.run();
        });
    return button;
  }

  /** Adds the button that closes a dialog, as Escape does. */
  public static void addClose(Dialog<?> dialog, String text) {
    dialog.getDialogPane().getButtonTypes().add(new ButtonType(text, ButtonData.CANCEL_CLOSE));
  }
}
