package io.trainyard.desktop.kind.recording;

import io.trainyard.contract.dataset.RecordingSample;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.text.Translations;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.RowConstraints;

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

  @Override
  public Node large(Translations texts) {
    GridPane grid = new GridPane();
    grid.setHgap(10);
    RowConstraints band = new RowConstraints();
    band.setPercentHeight(100.0 / recording.channels().size());
    for (String channel : recording.channels()) {
      Label name = LabelFactory.caption(channel);
      name.setMaxWidth(TILE_WIDTH);
      grid.add(name, 0, grid.getRowCount());
      grid.getRowConstraints().add(band);
    }
    Node plot = new RecordingPlot(recording, TILE_WIDTH, TILE_HEIGHT);
    grid.add(plot, 1, 0, 1, GridPane.REMAINING);
    GridPane.setHgrow(plot, Priority.ALWAYS);
    return grid;
  }
}
