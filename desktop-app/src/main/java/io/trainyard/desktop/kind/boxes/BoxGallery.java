package io.trainyard.desktop.kind.boxes;

import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.image.Image;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/** Pictures with boxes in columns that fill the width, below a legend. A click enlarges one. */
public final class BoxGallery extends VBox {
  private static final double MIN_TILE_WIDTH = 210;
  private static final double GAP = 8;

  /** The border and the padding of a tile, on both sides. */
  private static final double AROUND_PICTURE = 10;

  private final Translations texts;
  private final GridPane grid = new GridPane();
  private final List<BoxView> views;
  private final double heightPerWidth;

  /** Takes at least one picture. */
  public BoxGallery(List<BoxedPicture> pictures, Translations texts) {
    super(GAP);
    this.texts = texts;
    views = pictures.stream().map(picture -> picture.view(texts)).toList();
    Image first = pictures.get(0).image().get();
    heightPerWidth = first.isError() ? 1 : Math.min(1.25, first.getHeight() / first.getWidth());
    grid.setHgap(GAP);
    grid.setVgap(GAP);
    grid.setMinWidth(0);
    grid.setPrefWidth(MIN_TILE_WIDTH);
    IntStream.range(0, pictures.size()).forEach(at -> grid.getChildren().add(tile(pictures, at)));
    getChildren().addAll(BoxLegend.of(pictures, texts), grid);
    arrange(MIN_TILE_WIDTH);
    widthProperty().addListener((o, before, now) -> arrange(now.doubleValue()));
  }

  private Node tile(List<BoxedPicture> pictures, int at) {
    BoxedPicture picture = pictures.get(at);
    Label name = LabelFactory.caption(picture.name());
    // Names differ at their ends.
    name.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
    Nodes.setShown(name, !picture.name().isEmpty());
    Label counts = LabelFactory.of(new BoxTexts(texts).counts(picture.boxes()), "box-counts");
    VBox tile = new VBox(views.get(at), counts, name);
    tile.getStyleClass().add("box-tile");
    ClickableNode.makeClickable(
        tile,
        views.get(at).getAccessibleText(),
        () -> new LargePictureDialog(pictures, texts).show(this, at));
    return tile;
  }

  private void arrange(double width) {
    int columns = Math.max(1, (int) ((width + GAP) / (MIN_TILE_WIDTH + GAP)));
    double tileWidth = Math.floor((width + GAP) / columns - GAP);
    grid.getColumnConstraints()
        .setAll(Collections.nCopies(columns, new ColumnConstraints(tileWidth)));
    for (int at = 0; at < views.size(); at++) {
      views.get(at).setMinHeight(Math.ceil((tileWidth - AROUND_PICTURE) * heightPerWidth));
      GridPane.setConstraints(grid.getChildren().get(at), at % columns, at / columns);
    }
  }
}
