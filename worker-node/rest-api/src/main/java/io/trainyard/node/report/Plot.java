package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A chart with two axes and a legend, in the coordinates of its SVG. For one thread. */
final class Plot {
  private static final int LEFT = 72;
  private static final int TOP = 10;
  private static final int USUAL_WIDTH = 320;
  private static final int RIGHT = 28;
  private static final int HEIGHT = 240;

  record Point(double x, double y) {}

  /** The colours of the style sheet. */
  enum Ink {
    FIRST,
    SECOND,
    PAST,
    GUIDE;

    String style() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  record Tick(String at, String label) {}

  record Position(String x, String y) {}

  /**
   * @param radius of the dots; null for a line
   */
  record Mark(String name, Ink ink, @Nullable Integer radius, List<Position> positions) {}

  record Area(List<Position> positions) {}

  final String caption;
  final List<Area> areas = new ArrayList<>();
  final List<Mark> marks = new ArrayList<>();
  private final Axis across;
  private final Axis up;
  private final int width;
  private final List<Tick> ticksAcross = new ArrayList<>();

  Plot(String caption, Axis across, Axis up) {
    this(caption, across, up, USUAL_WIDTH);
    IntStream.rangeClosed(0, across.steps()).forEach(i -> tick(across.tick(i), across.label(i)));
  }

  /** Creates a plot whose horizontal axis has only the ticks that it is given. */
  Plot(String caption, Axis across, Axis up, int width) {
    this.width = width;
    this.caption = caption;
    this.across = across;
    this.up = up;
  }

  /** A single point becomes a dot. */
  Plot line(String name, Ink ink, List<Point> points) {
    if (points.size() < 2) {
      return dots(name, ink, 4, points);
    }
    marks.add(new Mark(name, ink, null, positions(points)));
    return this;
  }

  Plot dots(String name, Ink ink, int radius, List<Point> points) {
    if (!points.isEmpty()) {
      marks.add(new Mark(name, ink, radius, positions(points)));
    }
    return this;
  }

  void area(List<Point> outline) {
    areas.add(new Area(positions(outline)));
  }

  void tick(double value, String label) {
    ticksAcross.add(new Tick(x(value), label));
  }

  boolean hasAreas() {
    return !areas.isEmpty();
  }

  /** Returns one mark for each name, and prefers a line to dots. */
  List<Mark> legend() {
    Map<String, Mark> named = new LinkedHashMap<>();
    marks.forEach(mark ->
        named.merge(mark.name(), mark, (first, next) -> first.radius() == null ? first : next));
    return List.copyOf(named.values());
  }

  int outerWidth() {
    return LEFT + width + RIGHT;
  }

  int middle() {
    return LEFT + width / 2;
  }

  List<Tick> ticksUp() {
    return IntStream.rangeClosed(0, up.steps())
        .mapToObj(i -> new Tick(y(up.tick(i)), up.label(i)))
        .toList();
  }

  private List<Position> positions(List<Point> points) {
    return points.stream()
        .filter(point -> Axis.canShow(point.x()) && Axis.canShow(point.y()))
        .map(point -> new Position(x(point.x()), y(point.y())))
        .toList();
  }

  private String x(double value) {
    return Words.number(LEFT + width * across.position(value), 4);
  }

  private String y(double value) {
    return Words.number(TOP + HEIGHT * (1 - up.position(value)), 4);
  }
}
