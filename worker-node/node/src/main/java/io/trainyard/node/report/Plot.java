package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A chart with two axes as inline SVG, with a legend. For one thread. */
final class Plot {
  private static final int LEFT = 72;
  private static final int TOP = 10;
  private static final int WIDTH = 320;
  private static final int HEIGHT = 240;

  record Point(double x, double y) {}

  /** The colours of the style sheet. */
  enum Ink {
    FIRST,
    SECOND,
    GUIDE;

    String style() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Axis across;
  private final Axis up;
  private final List<Html> marks = new ArrayList<>();
  private final List<Html> legend = new ArrayList<>();

  Plot(Axis across, Axis up) {
    this.across = across;
    this.up = up;
  }

  /** A single point becomes a dot. */
  Plot line(String name, Ink ink, List<Point> points) {
    if (points.size() < 2) {
      return dots(name, ink, 4, points);
    }
    Stream<String> corners = shown(points).map(point -> x(point.x()) + "," + y(point.y()) + " ");
    marks.add(Html.of("<polyline class=\"{}\" points=\"{}\"/>", ink.style(), corners));
    return named(name, ink.style());
  }

  Plot dots(String name, Ink ink, int radius, List<Point> points) {
    String circle = "<circle class=\"{}\" cx=\"{}\" cy=\"{}\" r=\"{}\"/>";
    shown(points)
        .forEach(at -> marks.add(Html.of(circle, ink.style(), x(at.x()), y(at.y()), radius)));
    return points.isEmpty() ? this : named(name, ink.style() + " dot");
  }

  Html figure(String caption) {
    return Html.of(
        """
        <figure><figcaption>{}</figcaption>
        <svg viewBox="0 0 420 296" role="img" aria-label="{}">{}{}
        <text class="title" x="232" y="290" text-anchor="middle">{}</text>
        <text class="title" transform="translate(12 130) rotate(-90)" text-anchor="middle">{}</text>
        {}</svg><p class="legend">{}</p></figure>
        """,
        caption,
        caption,
        IntStream.rangeClosed(0, across.steps()).mapToObj(this::upright),
        IntStream.rangeClosed(0, up.steps()).mapToObj(this::level),
        across.title(),
        up.title(),
        marks.stream(),
        legend.stream());
  }

  private Plot named(String name, String style) {
    legend.add(Html.of("<span><i class=\"{}\"></i>{}</span> ", style, name));
    return this;
  }

  private Html upright(int tick) {
    String x = x(across.tick(tick));
    return Html.of(
        "<path d=\"M{} {}v{}\"/><text x=\"{}\" y=\"268\" text-anchor=\"middle\">{}</text>",
        x,
        TOP,
        HEIGHT,
        x,
        across.label(tick));
  }

  private Html level(int tick) {
    String y = y(up.tick(tick));
    return Html.of(
        "<path d=\"M{} {}h{}\"/><text x=\"66\" y=\"{}\" dy=\"4\" text-anchor=\"end\">{}</text>",
        LEFT,
        y,
        WIDTH,
        y,
        up.label(tick));
  }

  private static Stream<Point> shown(List<Point> points) {
    return points.stream().filter(point -> Axis.canShow(point.x()) && Axis.canShow(point.y()));
  }

  private String x(double value) {
    return Words.number(LEFT + WIDTH * across.share(value), 4);
  }

  private String y(double value) {
    return Words.number(TOP + HEIGHT * (1 - up.share(value)), 4);
  }
}
