package io.trainyard.desktop.chart.items;

import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.chart.ItemPlot;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.control.LabelFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import javafx.geometry.Point2D;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Rectangle;

/**
 * The names, labels and selected ranges of the axes of parallel coordinates. Use it on the JavaFX
 * thread.
 */
final class AxisLayer extends Pane {
  private static final double REACH = 12;
  private static final double MIN_DRAG = 4;
  private static final double GAP = 5;

  private final ItemPlot plot;
  private final Runnable onSelection;
  private final Map<Integer, AxisRange> selected = new HashMap<>();
  private List<ItemAxis> axes = List.of();
  private OptionalInt dragged = OptionalInt.empty();
  private double dragStart;

  AxisLayer(ItemPlot plot, Runnable onSelection) {
    this.plot = plot;
    this.onSelection = onSelection;
    setMouseTransparent(true);
  }

  /** Selects ranges by dragging on this node. */
  void listenTo(Node node) {
    node.addEventFilter(MouseEvent.MOUSE_MOVED, event -> moved(node, event));
    node.addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
    node.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::dragged);
  }

  /** Replaces the axes. Selected ranges stay if the axes have the same titles. */
  void show(List<ItemAxis> next) {
    if (!titles(next).equals(titles(axes))) {
      selected.clear();
    }
    if (!next.equals(axes)) {
      axes = next;
      draw();
    }
  }

  private static List<String> titles(List<ItemAxis> axes) {
    return axes.stream().map(ItemAxis::title).toList();
  }

  /** The horizontal place of an axis, from 0 to 1. */
  double place(int axis) {
    return axes.size() < 2 ? 0.5 : (double) axis / (axes.size() - 1);
  }

  /** Whether all values of an item are in the selected ranges. */
  boolean isSelected(Item item) {
    return selected.entrySet().stream()
        .allMatch(entry -> {
          ItemAxis axis = axes.get(entry.getKey());
          double at = axis.position(item.values().get(entry.getKey()));
          AxisRange range = entry.getValue();
          return at >= axis.position(range.from()) && at <= axis.position(range.to());
        });
  }

  void clearSelection() {
    selected.clear();
    selectionChanged();
  }

  private void selectionChanged() {
    draw();
    onSelection.run();
  }

  private void moved(Node node, MouseEvent event) {
    node.setCursor(axisAt(event.getX()).isPresent() ? Cursor.V_RESIZE : null);
  }

  private OptionalInt axisAt(double x) {
    return IntStream.range(0, axes.size()).filter(i -> Math.abs(x(i) - x) <= REACH).findFirst();
  }

  private double x(int axis) {
    return plot.pixel(new Point2D(place(axis), 0)).getX();
  }

  private double y(ItemAxis axis, double value) {
    return plot.pixel(new Point2D(0, axis.position(value))).getY();
  }

  private void pressed(MouseEvent event) {
    dragged = axisAt(event.getX());
    dragStart = event.getY();
    dragged.ifPresent(axis -> {
      if (selected.remove(axis) != null) {
        selectionChanged();
      }
    });
  }

  private void dragged(MouseEvent event) {
    if (dragged.isPresent() && Math.abs(event.getY() - dragStart) >= MIN_DRAG) {
      ItemAxis axis = axes.get(dragged.getAsInt());
      double from = plot.verticalPlace(Math.max(dragStart, event.getY()));
      double to = plot.verticalPlace(Math.min(dragStart, event.getY()));
      selected.put(dragged.getAsInt(), new AxisRange(axis.valueAt(from), axis.valueAt(to)));
      selectionChanged();
    }
  }

  /** Draws everything again, after a change of the axes or the size. */
  void draw() {
    getChildren().clear();
    selected.forEach((index, range) -> getChildren().add(selection(index, range)));
    for (int i = 0; i < axes.size(); i++) {
      for (Tick tick : axes.get(i).ticks()) {
        Label label = add(tick.label(), "axis-tick");
        label.relocate(x(i) + GAP, y(axes.get(i), tick.value()) - label.getHeight() / 2);
      }
      addTitle(i);
    }
  }

  private Rectangle selection(int index, AxisRange range) {
    ItemAxis axis = axes.get(index);
    double top = y(axis, range.to());
    Rectangle area = new Rectangle(x(index) - REACH / 2, top, REACH, y(axis, range.from()) - top);
    area.getStyleClass().add("axis-selection");
    return area;
  }

  private void addTitle(int axis) {
    Label title = add(axes.get(axis).title(), "axis-title");
    double x = x(axis) - title.getWidth() / 2;
    title.relocate(Math.max(0, Math.min(getWidth() - title.getWidth(), x)), 0);
  }

  private Label add(String text, String style) {
    Label label = LabelFactory.of(text, style);
    getChildren().add(label);
    label.applyCss();
    label.setMaxWidth(getWidth() / axes.size() - GAP);
    label.autosize();
    return label;
  }
}
