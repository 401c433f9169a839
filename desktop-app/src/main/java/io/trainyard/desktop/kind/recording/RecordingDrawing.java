package io.trainyard.desktop.kind.recording;

import io.trainyard.contract.dataset.RecordingSample;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import javafx.scene.AccessibleRole;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.RowConstraints;
import javafx.scene.shape.Polyline;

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

  /** Draws the channels of a recording below each other, each with its own scale and colour. */
  private static final class RecordingPlot extends Region {
    private static final int COLOURS = 4;

    private final List<List<Float>> channels;
    private final List<Polyline> lines = new ArrayList<>();

    RecordingPlot(RecordingSample recording, double width, double height) {
      channels = recording.values();
      for (int i = 0; i < channels.size(); i++) {
        Polyline line = new Polyline();
        line.getStyleClass().add("spark-line");
        lines.add(line);
        Group coloured = new Group(line);
        coloured.getStyleClass().add("series-" + (1 + i % COLOURS));
        coloured.setManaged(false);
        getChildren().add(coloured);
      }
      getStyleClass().add("recording");
      setPrefSize(width, height);
      setMinHeight(USE_PREF_SIZE);
      setAccessibleRole(AccessibleRole.IMAGE_VIEW);
      setAccessibleText(String.join(", ", recording.channels()));
      Tooltip.install(this, new Tooltip(getAccessibleText()));
    }

    @Override
    protected void layoutChildren() {
      double band = (getHeight() - snappedTopInset() - snappedBottomInset()) / channels.size();
      for (int i = 0; i < channels.size(); i++) {
        lines
            .get(i)
            .getPoints()
            .setAll(points(channels.get(i), snappedTopInset() + i * band, band));
      }
    }

    private List<Double> points(List<Float> values, double top, double height) {
      DoubleSummaryStatistics range =
          values.stream().mapToDouble(Float::doubleValue).summaryStatistics();
      double span = range.getMax() - range.getMin();
      double step =
          (getWidth() - snappedLeftInset() - snappedRightInset()) / Math.max(1, values.size() - 1);
      List<Double> points = new ArrayList<>();
      for (int i = 0; i < values.size(); i++) {
        points.add(snappedLeftInset() + i * step);
        points.add(top + height * (span > 0 ? (range.getMax() - values.get(i)) / span : 0.5));
      }
      return points;
    }
  }
}
