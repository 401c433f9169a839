package io.trainyard.desktop.shared.explain;

import io.trainyard.contract.model.Explanation;
import java.io.ByteArrayInputStream;
import java.util.Base64;
import java.util.List;
import java.util.function.DoubleFunction;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.image.Image;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;

/**
 * A picture in faded colours, with the effects of its parts on top. It fills the room that it gets.
 */
final class HeatMapView extends Region {
  private static final double FADING = 0.8;

  private final Canvas canvas = new Canvas();
  private final WritableImage picture;
  private final WritableImage heat;

  HeatMapView(Explanation.HeatMap map, DoubleFunction<Color> tint) {
    Image given = new Image(new ByteArrayInputStream(Base64.getDecoder().decode(map.png())));
    List<List<Double>> effects = map.effects();
    picture =
        Paintings.of(
            (int) given.getWidth(),
            (int) given.getHeight(),
            (x, y) -> {
              Color colour = given.getPixelReader().getColor(x, y);
              return colour.interpolate(colour.grayscale(), FADING);
            });
    heat =
        Paintings.of(
            effects.get(0).size(), effects.size(), (x, y) -> tint.apply(effects.get(y).get(x)));
    canvas.setManaged(false);
    getChildren().add(canvas);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefHeight(double width) {
    return Math.max(0, width) * picture.getHeight() / picture.getWidth();
  }

  @Override
  protected void layoutChildren() {
    double scale = Math.min(getWidth() / picture.getWidth(), getHeight() / picture.getHeight());
    canvas.setWidth(Math.floor(scale * picture.getWidth()));
    canvas.setHeight(Math.floor(scale * picture.getHeight()));
    GraphicsContext graphics = canvas.getGraphicsContext2D();
    graphics.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    // Small pictures keep their pixels, as the model sees them.
    graphics.setImageSmoothing(scale < 3);
    graphics.drawImage(picture, 0, 0, canvas.getWidth(), canvas.getHeight());
    graphics.setImageSmoothing(true);
    graphics.drawImage(heat, 0, 0, canvas.getWidth(), canvas.getHeight());
  }
}
