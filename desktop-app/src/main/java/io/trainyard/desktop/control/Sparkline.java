package io.trainyard.desktop.control;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;

/** A small curve without axes. It takes the series colour of its parent. */
public final class Sparkline extends Region {
  private static final int MAX_POINTS = 120;

  /** Closer points only thicken the line, and take long to draw in every row of a table. */
  private static final int PIXELS_PER_POINT = 2;

  private final Polyline line = new Polyline();
  private final Polygon area = new Polygon();
  private double[] values = {};

  public Sparkline() {
    getStyleClass().add("sparkline");
    line.getStyleClass().add("spark-line");
    area.getStyleClass().add("spark-area");
    line.setManaged(false);
    area.setManaged(false);
    getChildren().addAll(area, line);
    setMinSize(20, 12);
  }

  /** Shows the values; it needs at least two. */
  public void show(double[] newValues) {
    values = newValues.clone();
    requestLayout();
  }

  /** Averages neighbours, so that the shape of the whole curve remains. */
  private static double[] thinned(double[] all, int max) {
    if (all.length <= max) {
      return all;
    }
    double[] thin = new double[max];
    for (int i = 0; i < max; i++) {
      int from = (int) ((long) i * all.length / max);
      int to = (int) ((long) (i + 1) * all.length / max);
      thin[i] = Arrays.stream(all, from, to).sum() / (to - from);
    }
    return thin;
  }

  @Override
  protected void layoutChildren() {
    int max = Math.min(MAX_POINTS, (int) getWidth() / PIXELS_PER_POINT);
    if (values.length < 2 || max < 2) {
      line.getPoints().clear();
      area.getPoints().clear();
      return;
    }
    List<Double> points = coordinates(thinned(values, max));
    line.getPoints().setAll(points);
    points.addAll(List.of(getWidth(), getHeight(), 0.0, getHeight()));
    area.getPoints().setAll(points);
  }

  /** The x and y of each value, one after the other. */
  private List<Double> coordinates(double[] shown) {
    double low = Arrays.stream(shown).min().orElseThrow();
    double high = Arrays.stream(shown).max().orElseThrow();
    double span = Math.max(high - low, 1e-9);
    double height = getHeight() - 4;
    List<Double> points = new ArrayList<>(2 * shown.length + 4);
    for (int i = 0; i < shown.length; i++) {
      points.add(getWidth() * i / (shown.length - 1));
      points.add(2 + height * (0.88 - 0.88 * (shown[i] - low) / span));
    }
    return points;
  }
}
