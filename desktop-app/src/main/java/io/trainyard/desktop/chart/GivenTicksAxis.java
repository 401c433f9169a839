package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ItemAxis.Tick;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.TextAnchor;

/** A JFreeChart axis with the ticks that it was given. Use it on the JavaFX thread. */
public final class GivenTicksAxis extends NumberAxis {
  private static final long serialVersionUID = 1;

  private transient List<Tick> ticks = List.of();

  public void setTicks(List<Tick> next) {
    ticks = next;
  }

  @Override
  public List<NumberTick> refreshTicks(
      Graphics2D g2, AxisState state, Rectangle2D area, RectangleEdge edge) {
    return ticks(ticks, edge);
  }

  /** Converts ticks of an axis at this edge of a plot. */
  static List<NumberTick> ticks(List<Tick> ticks, RectangleEdge edge) {
    TextAnchor anchor =
        RectangleEdge.isTopOrBottom(edge) ? TextAnchor.TOP_CENTER : TextAnchor.CENTER_RIGHT;
    return ticks.stream()
        .map(tick -> new NumberTick(tick.value(), tick.label(), anchor, TextAnchor.CENTER, 0))
        .toList();
  }

  /** JFreeChart looks up the ticks of an axis by equality, and both axes have the same range. */
  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(this);
  }
}
