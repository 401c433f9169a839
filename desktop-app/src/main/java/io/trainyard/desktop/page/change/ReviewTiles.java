package io.trainyard.desktop.page.change;

import io.trainyard.desktop.theme.StyleSheets;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/**
 * Tiles of items, each with its buttons. The tile with the focus takes the keys, and passes the
 * focus on. Use it on the JavaFX thread.
 */
public final class ReviewTiles extends FlowPane {
  private final double tileWidth;

  public ReviewTiles(double tileWidth) {
    super(2, 8);
    this.tileWidth = tileWidth;
    setRowValignment(VPos.TOP);
    getStylesheets().add(StyleSheets.sheet("page/change/change.css"));
  }

  public void add(Review review, String name, Node content) {
    VBox tile = new VBox(4, content);
    tile.getChildren().add(new LabelButtons(review, tile::requestFocus));
    tile.getStyleClass().add("review-tile");
    tile.setPrefWidth(tileWidth);
    tile.setFocusTraversable(true);
    tile.setAccessibleText(name);
    tile.setOnMouseClicked(click -> tile.requestFocus());
    tile.setOnKeyPressed(
        key -> {
          if (tile.isFocused()) {
            pressed(key, review, getChildren().indexOf(tile));
          }
        });
    getChildren().add(tile);
  }

  private void pressed(KeyEvent key, Review review, int at) {
    int columns = Math.max(1, (int) ((getWidth() + getHgap()) / (tileWidth + getHgap())));
    int step =
        switch (key.getCode()) {
          case LEFT -> -1;
          case RIGHT -> 1;
          case UP -> -columns;
          case DOWN -> columns;
          default -> review.pressed(key) ? 1 : 0;
        };
    if (step != 0) {
      key.consume();
      focus(at + step);
    }
  }

  public void focus(int at) {
    if (at >= 0 && at < getChildren().size()) {
      getChildren().get(at).requestFocus();
      scrollTo(getChildren().get(at));
    }
  }

  /** A scroll pane follows the focus only when Tab moves it. */
  private void scrollTo(Node tile) {
    Stream.<Node>iterate(this, Objects::nonNull, Node::getParent)
        .filter(ScrollPane.class::isInstance)
        .map(ScrollPane.class::cast)
        .findFirst()
        .ifPresent(
            scroll -> {
              scroll.layout();
              Node content = scroll.getContent();
              Bounds place = content.sceneToLocal(tile.localToScene(tile.getLayoutBounds()));
              double seen = scroll.getViewportBounds().getHeight();
              double hidden = Math.max(1, content.getLayoutBounds().getHeight() - seen);
              double top = scroll.getVvalue() * hidden;
              scroll.setVvalue(
                  Math.min(place.getMinY(), Math.max(top, place.getMaxY() - seen)) / hidden);
            });
  }
}
