package io.trainyard.desktop.kind;

import javafx.scene.Node;
import javafx.scene.layout.FlowPane;

/** As many tiles of items as fit into one line. */
public final class TileLine extends FlowPane {
  private static final double GAP = 6;

  public TileLine(Node... tiles) {
    super(GAP, GAP, tiles);
    // Tiles that do not fit wrap into a second line, which is not shown.
    setMinHeight(ItemDrawing.TILE_HEIGHT);
    setPrefHeight(ItemDrawing.TILE_HEIGHT);
    setMaxHeight(ItemDrawing.TILE_HEIGHT);
    // Unlike a clipped tile, an invisible one cannot get the keyboard focus.
    for (Node tile : tiles) {
      tile.visibleProperty().bind(tile.layoutYProperty().lessThan(ItemDrawing.TILE_HEIGHT));
    }
  }
}
