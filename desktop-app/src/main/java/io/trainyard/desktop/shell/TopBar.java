package io.trainyard.desktop.shell;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ShortcutTexts;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;

/** The title and the actions of the page, and the search. */
final class TopBar extends HBox {
  private static final double ICON_ONLY = 38;
  private static final double WITH_WORD = 100;
  private static final double WITH_KEY = 165;

  /** A longer name of a run is shortened before the buttons are cut off. */
  private static final double LONGEST_TITLE = 160;

  private final Label title =
      new Label() {
        @Override
        protected double computeMinWidth(double height) {
          return Math.min(LONGEST_TITLE, computePrefWidth(height));
        }
      };
  private final Button search;
  private final Button back;

  TopBar(Translations texts, Runnable find, Runnable goBack) {
    back = Buttons.icon(Material2AL.ARROW_BACK, texts.get("shell.back"), goBack);
    back.setId("back");
    setMargin(back, new Insets(0, -8, 0, -12));
    getStyleClass().add("top-bar");
    title.getStyleClass().add("page-title");
    title.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    Tooltip whole = new Tooltip();
    whole.textProperty().bind(title.textProperty());
    title.setTooltip(whole);
    search = new Button();
    Label word = LabelFactory.of(texts.get("shell.find"), "search-word");
    Label key = LabelFactory.of(ShortcutTexts.of(texts, "K"), "search-key");
    word.visibleProperty().bind(search.widthProperty().greaterThan(WITH_WORD));
    key.visibleProperty().bind(search.widthProperty().greaterThan(WITH_KEY));
    Nodes.collapseIfHidden(word, key);
    HBox inside =
        LabelFactory.line(8, new FontIcon(Material2MZ.SEARCH), word, LabelFactory.spacer(), key);
    search.setGraphic(inside);
    search.setAccessibleText(texts.get("shell.find"));
    search.getStyleClass().add("search-box");
    search.setOnAction(event -> find.run());
    // The actions of a page need the space more than the word does.
    search.setMinWidth(ICON_ONLY);
    inside.prefWidthProperty().bind(search.widthProperty().subtract(24));
  }

  void offerBack(boolean offered) {
    Nodes.setShown(back, offered);
  }

  /** Shows the title of a page, but its state and actions only while the page is visible. */
  void show(Page page, boolean visible) {
    title.textProperty().bind(page.title());
    getChildren().setAll(back, title);
    getChildren().addAll(visible ? page.titleExtras() : List.of());
    getChildren().addAll(LabelFactory.spacer(), search);
    getChildren().addAll(visible ? page.actions() : List.of());
  }
}
