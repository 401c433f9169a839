package io.trainyard.desktop.page.compare;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.geometry.Rectangle2D;

/**
 * Where the headings and the charts of sections stand. Small sections share a row, so that
 * "train/loss" and "val/loss" do not leave most of the page empty.
 *
 * @param headings by section; none if there is only one
 * @param charts by metric; without those of folded sections
 */
record ChartPlaces(
    Map<String, Rectangle2D> headings, Map<String, Rectangle2D> charts, double height) {
  private static final double GAP = 12;
  private static final double HEADING = 26;
  private static final double MIN_WIDTH = 340;
  private static final double MIN_HEIGHT = 220;
  private static final double MAX_HEIGHT = 360;

  /** Fills a view of this size with one or two rows; further ones follow below. */
  static ChartPlaces of(
      Map<String, List<String>> sections, Set<String> folded, double width, double height) {
    int count = sections.values().stream().mapToInt(List::size).sum();
    int columns =
        Math.clamp(
            (long) ((width + GAP) / (MIN_WIDTH + GAP)), 1, count == 4 ? 2 : Math.max(1, count));
    double heading = sections.size() > 1 ? HEADING : 0;
    double across = Math.floor((width + GAP) / columns);
    double half = Math.clamp(Math.floor((height - GAP) / 2 - heading), MIN_HEIGHT, MAX_HEIGHT);
    double high =
        count <= columns ? Math.max(MIN_HEIGHT, Math.min(height - heading, across)) : half;
    Map<String, Rectangle2D> headings = new LinkedHashMap<>();
    Map<String, Rectangle2D> charts = new LinkedHashMap<>();
    double top = 0;
    double bottom = 0;
    int column = 0;
    List<String> keys = List.copyOf(sections.keySet());
    List<List<String>> shown =
        keys.stream()
            .map(key ->
                heading > 0 && folded.contains(key)
                    ? List.<String>of()
                    : sections.getOrDefault(key, List.of()))
            .toList();
    for (int section = 0; section < keys.size(); section++) {
      List<String> names = shown.get(section);
      int wide = Math.max(1, names.size());
      if (column > 0 && column + wide > columns) {
        column = 0;
        top = bottom + GAP;
      }
      if (heading > 0) {
        headings.put(
            keys.get(section), new Rectangle2D(column * across, top, across - GAP, heading));
        bottom = Math.max(bottom, top + heading);
      }
      // The last section of a row takes the rest of its width.
      boolean last =
          section + 1 == keys.size() || column + wide + shown.get(section + 1).size() > columns;
      double each =
          last && wide < columns ? Math.floor((columns - column) * across / wide) : across;
      for (int i = 0; i < names.size(); i++) {
        double y = top + heading + Math.floorDiv(i, columns) * (high + GAP);
        charts.put(
            names.get(i),
            new Rectangle2D(column * across + i % columns * each, y, each - GAP, high));
        bottom = Math.max(bottom, y + high);
      }
      column = last && !names.isEmpty() ? columns : column + wide;
    }
    return new ChartPlaces(headings, charts, bottom);
  }
}
