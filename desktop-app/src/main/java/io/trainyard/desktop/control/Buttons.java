package io.trainyard.desktop.control;

import javafx.scene.control.Button;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;

/** Creates buttons. */
public final class Buttons {
  private Buttons() {}

  public static Button of(String text, Runnable action) {
    Button button = new Button(text);
    button.setOnAction(event -> action.run());
    button.setMinWidth(Button.USE_PREF_SIZE);
    // A name of the user's may have underscores.
    button.setMnemonicParsing(false);
    return button;
  }

  public static Button of(Ikon icon, String text, Runnable action) {
    Button button = of(text, action);
    button.setGraphic(new FontIcon(icon));
    return button;
  }

  /** The main action of a page. */
  public static Button primary(Ikon icon, String text, Runnable action) {
    Button button = of(icon, text, action);
    button.getStyleClass().add("primary");
    return button;
  }

  /** A button without text; screen readers and the tooltip use the text. */
  public static Button icon(Ikon icon, String text, Runnable action) {
    Button button = of(icon, "", action);
    button.getStyleClass().add("quiet");
    button.setAccessibleText(text);
    button.setTooltip(new Tooltip(text));
    return button;
  }

  /** A button within a card or a line of text. */
  public static Button small(String text, Runnable action) {
    Button button = of(text, action);
    button.getStyleClass().add("small");
    return button;
  }

  public static MenuItem menuItem(String text, Runnable action) {
    MenuItem item = new MenuItem(text);
    item.setOnAction(event -> action.run());
    return item;
  }
}
