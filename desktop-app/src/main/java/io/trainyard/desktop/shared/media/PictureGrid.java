package io.trainyard.desktop.shared.media;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.media.MediaContent.Tile;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.HPos;
import javafx.geometry.Pos;
import javafx.geometry.VPos;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.image.ImageView;
import javafx.scene.layout.Region;

/** Pictures with their captions, in as many columns as make them largest. */
final class PictureGrid extends Region {
  private static final double GAP = 8;
  private static final double CAPTION_HEIGHT = 24;

  private final List<Tile> tiles;
  private final double below;

  /** {@code damaged} stands in place of a picture that cannot be decoded. */
  PictureGrid(List<Tile> tiles, String damaged) {
    this.tiles = tiles;
    this.below = tiles.stream().allMatch(tile -> tile.caption().isEmpty()) ? 0 : CAPTION_HEIGHT;
    for (Tile tile : tiles) {
      ImageView view = new ImageView(tile.image());
      view.setPreserveRatio(true);
      Label label = LabelFactory.caption(tile.image().isError() ? damaged : tile.caption());
      label.setGraphic(view);
      label.setContentDisplay(
          label.getText().isEmpty() ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.TOP);
      label.setAlignment(Pos.CENTER);
      getChildren().add(label);
    }
    setMinSize(0, 0);
    setPrefSize(0, 0);
  }

  @Override
  protected void layoutChildren() {
    int columns =
        IntStream.rangeClosed(1, tiles.size())
            .boxed()
            .max(Comparator.comparingDouble(this::scale))
            .orElse(1);
    double width = getWidth() / columns;
    double height = getHeight() / Math.ceilDiv(tiles.size(), columns);
    for (int i = 0; i < tiles.size(); i++) {
      Label label = (Label) getChildren().get(i);
      ImageView view = (ImageView) label.getGraphic();
      view.setFitWidth(Math.max(1, width - GAP));
      view.setFitHeight(Math.max(1, height - GAP - below));
      int row = i / columns;
      layoutInArea(
          label, (i % columns) * width, row * height, width, height, 0, HPos.CENTER, VPos.CENTER);
    }
  }

  private double scale(int columns) {
    double height = getHeight() / Math.ceilDiv(tiles.size(), columns) - below;
    var first = tiles.getFirst().image();
    return Math.min(getWidth() / columns / first.getWidth(), height / first.getHeight());
  }
}
