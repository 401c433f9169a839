package io.trainyard.desktop.page.result;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** Draws the pictures, recordings or clips of a dataset. Use it on the JavaFX thread. */
public record PictureTiles(Translations texts) {
  private static final double SIMILAR = 56;
  private static final double GAP = 4;
  private static final int MAX_SIMILAR = 3;

  /** A caption, and as many of the most similar training pictures as fit, with their classes. */
  public Node similar(List<AssessedItem.Place> places) {
    HBox row = new HBox(GAP);
    row.setMinWidth(0);
    for (int i = 0; i < Math.min(MAX_SIMILAR, places.size()); i++) {
      Node tile = labelled(places.get(i));
      tile.visibleProperty()
          .bind(row.widthProperty().greaterThanOrEqualTo(i * (SIMILAR + GAP) + SIMILAR));
      row.getChildren().add(tile);
    }
    return new VBox(1, LabelFactory.wrapped(texts.get("result.item.similar"), "caption"), row);
  }

  private Node labelled(AssessedItem.Place place) {
    ItemSample item = place.item();
    Label label = LabelFactory.caption(item == null ? "" : item.label());
    label.setMaxWidth(SIMILAR);
    return new VBox(picture(place, SIMILAR), label);
  }

  Node picture(AssessedItem.Place place, double size) {
    StackPane frame = new StackPane();
    frame.setMinSize(size, size);
    frame.setMaxSize(size, size);
    frame.getStyleClass().add("assessed-picture");
    ItemSample item = place.item();
    if (item != null) {
      String where = new AssessedItemTexts(texts).place(place);
      KindViews.drawing(item)
          .ifPresent(drawing -> frame.getChildren().add(drawing.square(texts, size)));
      frame.setAccessibleText(item.label() + " " + where);
      Tooltip.install(frame, new Tooltip(item.label() + "\n" + where));
    }
    return frame;
  }
}
