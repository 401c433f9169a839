package io.trainyard.desktop.chart.items;

import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import java.util.List;

/**
 * Items with a value on each of several axes, such as the trials of a search. Immutable.
 *
 * @param axes the last one is the result, which also determines the colour of an item
 * @param items the best first, which is drawn over the others
 */
public record ChartItems(List<ItemAxis> axes, List<Item> items) {
  public static final ChartItems NONE = new ChartItems(List.of(), List.of());

  public ChartItems {
    axes = List.copyOf(axes);
    items = List.copyOf(items);
  }

  /**
   * One item.
   *
   * @param values its value on each axis
   * @param readings what the chart shows while the item is highlighted
   */
  public record Item(String id, String name, List<Double> values, List<Reading> readings) {
    public Item {
      values = List.copyOf(values);
      readings = List.copyOf(readings);
    }
  }

  /** Where an item is on an axis, from 0 to 1. */
  double position(Item item, int axis) {
    return axes.get(axis).position(item.values().get(axis));
  }

  /** How good an item is, from 0 to 1. */
  double result(Item item) {
    int last = axes.size() - 1;
    boolean lowIsGood = position(items.get(0), last) < position(items.getLast(), last);
    return lowIsGood ? 1 - position(item, last) : position(item, last);
  }
}
