package io.trainyard.desktop.chart.items;

import io.trainyard.desktop.chart.AxisTitles;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.theme.ActiveTheme;
import java.util.List;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import org.apache.kafka.clients.admin.Config;

/** Shows the result of each item over one of its other values. Use it on the JavaFX thread. */
public final class ScatterChart extends ItemChart {
  private static final Insets MARGINS = new Insets(4, 16, 40, 84);

  private final AxisTitles titles = new AxisTitles(MARGINS);

  private int xIndex;

  public ScatterChart(Config config, ActiveTheme activeTheme) {
    super(config, activeTheme, MARGINS, "line-soft");
    titles.visibleProperty().bind(canvas().visibleProperty());
    getChildren().add(1, titles);
  }

  @Override
  protected void layoutChildren() {
    super.layoutChildren();
    titles.resize(getWidth(), getHeight());
  }

  /** Chooses the axis to show horizontally. */
  public void showAxis(int index) {
    xIndex = index;
    redraw();
  }

  @Override
  List<Point2D> places(Item item) {
    int last = items().axes().size() - 1;
    if (xIndex >= last || item.values().get(xIndex).isNaN() || item.values().get(last).isNaN()) {
      return List.of();
    }
    return List.of(new Point2D(items().position(item, xIndex), items().position(item, last)));
  }

  @Override
  void drawWithTicks(List<Mark> marks) {
    List<ItemAxis> axes = items().axes();
    if (xIndex < axes.size() - 1) {
      titles.show(axes.get(xIndex).title(), axes.getLast().title());
      drawMarks(axes.get(xIndex).placedTicks(), axes.getLast().placedTicks(), marks);
    }
  }
}
