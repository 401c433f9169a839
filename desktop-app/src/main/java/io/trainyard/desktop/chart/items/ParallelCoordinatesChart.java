package io.trainyard.desktop.chart.items;

import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.theme.ActiveTheme;
import java.util.List;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;

/**
 * Shows each item as a line that crosses one vertical axis for each of its values (Inselberg,
 * 1985). Dragging along an axis fades the items outside the selected range. Use it on the JavaFX
 * thread.
 */
public final class ParallelCoordinatesChart extends ItemChart {
  private static final Insets MARGINS = new Insets(24, 64, 4, 24);

  private final AxisLayer axisLayer;
  private final ReadOnlyIntegerWrapper selectedCount = new ReadOnlyIntegerWrapper();

  public ParallelCoordinatesChart(Config config, ActiveTheme activeTheme) {
    super(config, activeTheme, MARGINS, "faint");
    axisLayer = new AxisLayer(this, this::redraw);
    getChildren().add(1, axisLayer);
    axisLayer.listenTo(this);
  }

  @Override
  public void show(ChartItems next) {
    axisLayer.show(next.axes());
    super.show(next);
  }

  /** The number of items in the selected ranges of all axes. */
  public ReadOnlyIntegerProperty selectedCount() {
    return selectedCount.getReadOnlyProperty();
  }

  /** Selects all items again. */
  public void clearSelection() {
    axisLayer.clearSelection();
  }

  @Override
  List<Point2D> places(Item item) {
    if (item.values().stream().anyMatch(value -> value.isNaN())) {
      return List.of();
    }
    return IntStream.range(0, item.values().size())
        .mapToObj(axis -> new Point2D(axisLayer.place(axis), items().position(item, axis)))
        .toList();
  }

  @Override
  boolean isFaded(Item item) {
    return !axisLayer.isSelected(item);
  }

  @Override
  void drawWithTicks(List<Mark> marks) {
    List<Tick> axes =
        IntStream.range(0, items().axes().size())
            .mapToObj(axis -> new Tick(axisLayer.place(axis), ""))
            .toList();
    drawMarks(axes, List.of(), marks);
    selectedCount.set((int) items().items().stream().filter(axisLayer::isSelected).count());
  }

  @Override
  protected void layoutChildren() {
    super.layoutChildren();
    axisLayer.resize(getWidth(), getHeight());
    axisLayer.draw();
  }
}
