package io.trainyard.desktop.shared.explain;

import io.trainyard.desktop.theme.Theme;
import io.trainyard.desktop.theme.ThemePalette;
import javafx.scene.image.WritableImage;
import javafx.scene.paint.Color;

/**
 * Paints images of numbers. They lie on pictures or on black, so their colours suit both themes.
 */
final class Paintings {
  private static final Color POSITIVE = ThemePalette.of(Theme.DARK).colour("series-2");
  private static final Color NEGATIVE = ThemePalette.of(Theme.DARK).colour("accent-hover");

  private Paintings() {}

  @FunctionalInterface
  interface Painter {
    Color at(int x, int y);
  }

  static WritableImage of(int width, int height, Painter painter) {
    WritableImage image = new WritableImage(width, height);
    for (int i = 0; i < width * height; i++) {
      image.getPixelWriter().setColor(i % width, i / width, painter.at(i % width, i / width));
    }
    return image;
  }

  /** Returns orange for a positive value, and blue for a negative one. */
  static Color ofSign(double value) {
    return value < 0 ? NEGATIVE : POSITIVE;
  }
}
