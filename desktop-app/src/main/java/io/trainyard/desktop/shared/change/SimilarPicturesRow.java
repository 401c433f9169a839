package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** As many of the most similar training pictures as fit, with their classes, below a caption. */
public final class SimilarPicturesRow extends VBox {
  private static final double SIDE = 56;
  private static final double GAP = 4;
  private static final int MAX_PICTURES = 3;

  public SimilarPicturesRow(Translations texts, List<AssessedItem.Place> places) {
    HBox row = new HBox(GAP);
    row.setMinWidth(0);
    for (ItemSample item :
        places.stream()
            .map(AssessedItem.Place::item)
            .filter(Objects::nonNull)
            .limit(MAX_PICTURES)
            .toList()) {
      Label label = LabelFactory.caption(item.label());
      label.setMaxWidth(SIDE);
      VBox tile = new VBox(label);
      KindViews.drawing(item)
          .ifPresent(drawing -> tile.getChildren().add(0, drawing.square(texts, SIDE)));
      Tooltip.install(tile, new Tooltip(Objects.requireNonNullElse(item.file(), item.label())));
      tile.visibleProperty()
          .bind(
              row.widthProperty()
                  .greaterThanOrEqualTo(row.getChildren().size() * (SIDE + GAP) + SIDE));
      row.getChildren().add(tile);
    }
    getChildren().addAll(LabelFactory.wrapped(texts.get("result.item.similar"), "caption"), row);
  }
}
