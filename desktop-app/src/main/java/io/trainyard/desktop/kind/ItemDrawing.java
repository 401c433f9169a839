package io.trainyard.desktop.kind;

import io.trainyard.desktop.text.Translations;
import javafx.scene.Node;

/** Draws one item of a dataset. */
public interface ItemDrawing {
  double TILE_HEIGHT = 56;

  /** The item for a line of samples, about twice as wide as high at most. */
  Node tile(Translations texts);

  /** The item within a square. */
  Node square(Translations texts, double side);

  /** The item alone, with all the room that it can use. */
  default Node large(Translations texts) {
    return square(texts, 4 * TILE_HEIGHT);
  }
}
