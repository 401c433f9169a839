package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.PointSeries.Axis;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the charts of a page share, so that zoom and cursor move together. Use it on
 * the JavaFX thread.
 */
public final class SharedChartSettings {
  public static final double DEFAULT_SMOOTHING = 0.9;

  private final DoubleProperty smoothing = new SimpleDoubleProperty(DEFAULT_SMOOTHING);
  private final BooleanProperty logarithmic = new SimpleBooleanProperty(false);
  private final ObjectProperty<Axis> axis = new SimpleObjectProperty<>(Axis.ITERATION);
  private final ObjectProperty<@Nullable AxisRange> zoom = new SimpleObjectProperty<>();
  private final DoubleProperty expectedEnd = new SimpleDoubleProperty(Double.NaN);
  private final DoubleProperty cursor = new SimpleDoubleProperty(Double.NaN);
  private final Map<Object, List<ChartSeries>> seriesOfCharts = new LinkedHashMap<>();
  private final ReadOnlyObjectWrapper<List<ChartSeries>> allSeries =
      new ReadOnlyObjectWrapper<>(List.of());

  private final IntegerProperty highlighted = new SimpleIntegerProperty(-1);
  private final String metric;

  public SharedChartSettings() {
    this("");
  }

  /** {@code metric} is the title of the horizontal axis while that is {@link Axis#METRIC}. */
  public SharedChartSettings(String metric) {
    this.metric = metric;
    // A range of steps means nothing on a time axis.
    axis.addListener((property, before, now) -> reset());
  }

  String metric() {
    return metric;
  }

  /** Removes the zoom and the cursor. Call it when the charts get another run. */
  public void reset() {
    zoom.set(null);
    cursor.set(Double.NaN);
  }

  /** The colour of the curves that stand out; -1 for none. */
  public IntegerProperty highlighted() {
    return highlighted;
  }

  /** The strength, from 0 (no smoothing) to below 1. */
  public DoubleProperty smoothing() {
    return smoothing;
  }

  /** Whether losses have a logarithmic axis. */
  public BooleanProperty logarithmic() {
    return logarithmic;
  }

  public ObjectProperty<Axis> axis() {
    return axis;
  }

  /** The visible range of the horizontal axis; null shows everything. */
  public ObjectProperty<@Nullable AxisRange> zoom() {
    return zoom;
  }

  /** The expected end of the horizontal axis; NaN if unknown. */
  public DoubleProperty expectedEnd() {
    return expectedEnd;
  }

  /**
   * The live series of all charts. Each chart spans them, so that the axes of the page are equal.
   */
  ReadOnlyObjectProperty<List<ChartSeries>> allSeries() {
    return allSeries.getReadOnlyProperty();
  }

  /** Replaces the series of one chart; an empty list removes it. */
  void setSeries(Object chart, List<ChartSeries> series) {
    if (series.isEmpty()) {
      seriesOfCharts.remove(chart);
    } else {
      seriesOfCharts.put(chart, series);
    }
    allSeries.set(seriesOfCharts.values().stream().flatMap(List::stream).toList());
  }

  /** The position of the cursor on the horizontal axis; NaN if hidden. */
  public DoubleProperty cursor() {
    return cursor;
  }
}
