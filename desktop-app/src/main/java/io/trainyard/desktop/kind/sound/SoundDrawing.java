package io.trainyard.desktop.kind.sound;

import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.text.Translations;
import javafx.scene.Node;

/** Draws a clip that can be played. */
record SoundDrawing(String wav, String name) implements ItemDrawing {
  private static final double TILE_WIDTH = 124;

  @Override
  public Node tile(Translations texts) {
    return sized(texts, TILE_WIDTH, TILE_HEIGHT);
  }

  @Override
  public Node square(Translations texts, double side) {
    return sized(texts, side, side);
  }

  private Node sized(Translations texts, double width, double height) {
    ClipView view = new ClipView(ClipPlayer.SYSTEM, texts, wav, name);
    view.setMinSize(width, height);
    view.setPrefSize(width, height);
    return view;
  }
}
