package io.trainyard.desktop.kind.recording;

import io.trainyard.contract.dataset.RecordingSample;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.text.Translations;
import javafx.scene.Node;

/** Draws a recording as a plot. */
record RecordingDrawing(RecordingSample recording) implements ItemDrawing {
  private static final double TILE_WIDTH = 120;

  @Override
  public Node tile(Translations texts) {
    return new RecordingPlot(recording, TILE_WIDTH, TILE_HEIGHT);
  }

  @Override
  public Node square(Translations texts, double side) {
    return new RecordingPlot(recording, side, side);
  }
}
