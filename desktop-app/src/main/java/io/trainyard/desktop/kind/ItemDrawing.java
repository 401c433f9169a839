package io.trainyard.desktop.kind;

import javafx.scene.Node;

/** Draws one item of a dataset. Use it on the JavaFX thread. */
public interface ItemDrawing {
  /** The height of each tile. */
  double TILE_HEIGHT = 56;

  /** The item for a line of samples, about twice as wide as high at most. */
  Node tile();

  /** The item within a square. */
  Node square(double side);
}
