package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ItemAxis.Tick;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.function.DoubleFunction;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.ui.TextAnchor;

/**
 * The axis of all charts: a JFreeChart axis that shows only the ticks that it is given. Use it on
 * the JavaFX thread.
 */
final class GivenTicksAxis extends NumberAxis {
  private static final long serialVersionUID = 1;

  private transient DoubleFunction<List<Tick>> ticks = pixels -> List.of();
  private boolean logarithmic;

  GivenTicksAxis() {
    setAutoRange(false);
    setAxisLineVisible(false);
    setTickMarksVisible(false);
    setTickLabelInsets(new RectangleInsets(5, 4, 2, 8));
  }

  /** Sets the function that chooses the ticks for the length of the axis in pixels. */
  void setTicks(DoubleFunction<List<Tick>> forLength) {
    ticks = forLength;
  }

  void setLogarithmic(boolean wanted) {
    logarithmic = wanted;
  }

  void restyle(ChartTheme theme) {
    setTickLabelPaint(theme.colour("muted"));
    setTickLabelFont(theme.tickFont());
  }

  @Override
  public List<NumberTick> refreshTicks(
      Graphics2D g2, AxisState state, Rectangle2D area, RectangleEdge edge) {
    boolean across = RectangleEdge.isTopOrBottom(edge);
    TextAnchor anchor = across ? TextAnchor.TOP_CENTER : TextAnchor.CENTER_RIGHT;
    return ticks.apply(across ? area.getWidth() : area.getHeight()).stream()
        .map(tick -> new NumberTick(tick.value(), tick.label(), anchor, TextAnchor.CENTER, 0))
        .toList();
  }

  @Override
  public double valueToJava2D(double value, Rectangle2D area, RectangleEdge edge) {
    if (!logarithmic) {
      return super.valueToJava2D(value, area, edge);
    }
    double from = getLowerBound();
    double fraction = Math.log(value / from) / Math.log(getUpperBound() / from);
    return super.valueToJava2D(from + fraction * getRange().getLength(), area, edge);
  }

  /**
   * JFreeChart looks up the ticks of an axis by equality, and both axes can have the same range.
   */
  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(this);
  }
}
