package io.trainyard.node.history;

import io.trainyard.node.history.SeriesExtent.Bounds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One metric of one run at one moment, without the values that later attempts hide. Its times are
 * counted from the first value of the run. Blocking.
 */
final class SeriesCurve {
  /**
   * What the head of the index knows about the values of one name in one attempt.
   *
   * @param logged how many there are, including hidden ones
   * @param shift turns their times into times of the run
   * @param ascending whether each step is above the one before
   * @param visible values above its highest step are hidden
   */
  record Segment(int attempt, long logged, long shift, boolean ascending, SeriesExtent visible) {
    List<SeriesPoint> shown(List<SeriesPoint> points) {
      long last = visible.bounds().maxStep();
      return visible.range().count() == logged
          ? points
          : points.stream().filter(point -> point.step() <= last).toList();
    }
  }

  /** Values that are read together. The bounds may be wider than they are. */
  record Part(Bounds bounds, Supplier<List<SeriesPoint>> points) {}

  private final List<Segment> segments;
  private final List<StoredSegment> stored;

  SeriesCurve(List<Segment> segments, Function<Segment, StoredSegment> rows) {
    this.segments = List.copyOf(segments);
    this.stored = segments.stream().map(rows).toList();
  }

  static SeriesExtent extent(List<Segment> segments) {
    return segments.stream()
        .map(one ->
            new SeriesExtent(one.visible().range(), one.visible().bounds().shifted(one.shift())))
        .reduce(SeriesExtent::and)
        .orElseThrow();
  }

  SeriesExtent extent() {
    return extent(segments);
  }

  boolean isAscending() {
    return segments.stream().allMatch(Segment::ascending);
  }

  List<SeriesPoint> outline() {
    List<SeriesPoint> points = new ArrayList<>();
    for (int i = 0; i < segments.size(); i++) {
      points.addAll(segments.get(i).shown(stored.get(i).outline(segments.get(i).shift())));
    }
    return points;
  }

  /** In the logged order. */
  List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < segments.size(); i++) {
      addParts(segments.get(i), stored.get(i), parts);
    }
    return parts;
  }

  private static void addParts(Segment segment, StoredSegment rows, List<Part> parts) {
    List<Bounds> all = rows.parts();
    long last = segment.visible().bounds().maxStep();
    for (int i = 0; i < all.size(); i++) {
      int number = i;
      Bounds part = all.get(i).shifted(segment.shift());
      if (part.minStep() <= last) {
        Bounds shown =
            new Bounds(part.minStep(), Math.min(last, part.maxStep()), part.minAt(), part.maxAt());
        parts.add(new Part(shown, () -> segment.shown(rows.part(number, segment.shift()))));
      }
    }
  }
}
