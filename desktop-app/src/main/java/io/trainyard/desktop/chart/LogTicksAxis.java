package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ItemAxis.Tick;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Locale;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.LogAxis;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.ui.RectangleEdge;

/** A vertical logarithmic axis with ticks at 1, 2 and 5 times the powers of ten. */
final class LogTicksAxis extends LogAxis {
  private static final long serialVersionUID = 1;
  private static final double MIN_DISTANCE = 18;

  private final Locale locale;

  LogTicksAxis(Locale locale) {
    super(null);
    this.locale = locale;
  }

  @Override
  public List<NumberTick> refreshTicks(
      Graphics2D g2, AxisState state, Rectangle2D area, RectangleEdge edge) {
    int most = (int) (area.getHeight() / MIN_DISTANCE);
    AxisRange range = new AxisRange(getLowerBound(), getUpperBound());
    return GivenTicksAxis.ticks(
        ItemAxisTicks.logarithmic(range, most).stream()
            .map(value -> new Tick(value, TickLabel.of(value, locale)))
            .toList(),
        edge);
  }
}
