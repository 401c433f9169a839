package io.trainyard.desktop.kind.sound;

import io.trainyard.system.sound.Waveform;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.scene.layout.Region;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Rectangle;

/** Draws how loud a clip is over time, and marks how far it has been played or recorded. */
final class WaveformView extends Region {
  private static final int PEAKS = 120;

  private final Polygon outline = new Polygon();
  private final Rectangle passed = new Rectangle();
  private final DoubleProperty position = new SimpleDoubleProperty();
  private float[] peaks = new float[PEAKS];

  WaveformView() {
    outline.getStyleClass().add("clip-wave");
    passed.getStyleClass().add("clip-passed");
    passed.widthProperty().bind(widthProperty().multiply(position));
    passed.heightProperty().bind(heightProperty());
    outline.setManaged(false);
    passed.setManaged(false);
    getChildren().addAll(passed, outline);
  }

  void show(float[] samples) {
    peaks = Waveform.peaks(samples, PEAKS);
    requestLayout();
  }

  /** Returns the fraction of the clip that has been played or recorded. */
  DoubleProperty position() {
    return position;
  }

  @Override
  protected void layoutChildren() {
    double middle = getHeight() / 2;
    List<Double> points = new ArrayList<>();
    // Along the upper edge, and back along the lower one. Silence is a thin line.
    for (int i = 0; i < 2 * PEAKS; i++) {
      int at = i < PEAKS ? i : 2 * PEAKS - 1 - i;
      double reach = Math.max(0.5, peaks[at] * middle);
      points.add(getWidth() * at / (PEAKS - 1));
      points.add(i < PEAKS ? middle - reach : middle + reach);
    }
    outline.getPoints().setAll(points);
  }
}
