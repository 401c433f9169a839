package io.trainyard.desktop.kind.picture;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.text.Translations;
import java.io.ByteArrayInputStream;
import java.util.Objects;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;

/** Draws the image of an item, keeping its proportions. */
record PictureDrawing(Supplier<Image> image, String label, String name) implements ItemDrawing {
  static PictureDrawing of(ItemSample item) {
    return new PictureDrawing(
        () -> new Image(new ByteArrayInputStream(item.picture())),
        item.label(),
        Objects.requireNonNullElse(item.file(), item.label()));
  }

  @Override
  public Node tile(Translations texts) {
    ImageView view = fitted(2 * TILE_HEIGHT, TILE_HEIGHT);
    // Smoothing would blur small images when they are enlarged.
    view.setSmooth(view.getImage().getHeight() > TILE_HEIGHT);
    view.setAccessibleText(label);
    Tooltip.install(view, new Tooltip(name));
    return view;
  }

  @Override
  public Node square(Translations texts, double side) {
    return fitted(side, side);
  }

  private ImageView fitted(double width, double height) {
    ImageView view = new ImageView(image.get());
    view.setPreserveRatio(true);
    view.setFitWidth(width);
    view.setFitHeight(height);
    return view;
  }
}
