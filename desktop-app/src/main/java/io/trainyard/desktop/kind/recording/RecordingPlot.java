package io.trainyard.desktop.kind.recording;

import io.trainyard.contract.dataset.RecordingSample;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import javafx.scene.AccessibleRole;
import javafx.scene.Group;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.shape.Polyline;

/** Draws the channels of a recording below each other, each with its own scale and colour. */
public final class RecordingPlot extends Region {
  private static final int COLOURS = 4;

  private final List<List<Float>> channels;
  private final List<Polyline> lines = new ArrayList<>();

  public RecordingPlot(RecordingSample recording, double width, double height) {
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
      lines.get(i).getPoints().setAll(points(channels.get(i), snappedTopInset() + i * band, band));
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
