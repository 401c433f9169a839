package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunTimeline.Slice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import javafx.scene.layout.Region;
import javafx.scene.shape.SVGPath;

/** Stacks the fractions of time for computing, exchanging and waiting, from the bottom up. */
final class TimelineLane extends Region {
  static final List<String> KINDS = List.of("computing", "exchanging", "waiting");

  private final List<Slice> slices;
  private final Instant from;
  private final Instant to;
  private final List<SVGPath> areas = KINDS.stream().map(kind -> new SVGPath()).toList();

  TimelineLane(List<Slice> slices, Instant from, Instant to, double height) {
    this.slices = slices;
    this.from = from;
    this.to = to;
    for (int i = 0; i < KINDS.size(); i++) {
      areas.get(i).getStyleClass().add("lane-" + KINDS.get(i));
      areas.get(i).setManaged(false);
    }
    getChildren().addAll(areas);
    setMinHeight(height);
    setMaxHeight(height);
    setPrefSize(0, height);
  }

  /** Returns the mean of a fraction over the whole time of the run. */
  double mean(ToDoubleFunction<Slice> fraction) {
    return slices.stream()
        .mapToDouble(
            slice -> fraction.applyAsDouble(slice) * (part(slice.to()) - part(slice.from())))
        .sum();
  }

  private double part(Instant at) {
    return (double) Duration.between(from, at).toMillis()
        / Math.max(1, Duration.between(from, to).toMillis());
  }

  @Override
  protected void layoutChildren() {
    ToDoubleFunction<Slice> busy = slice -> Math.min(1, slice.computing() + slice.exchanging());
    areas.get(0).setContent(area(slice -> 0, Slice::computing));
    areas.get(1).setContent(area(Slice::computing, busy));
    areas.get(2).setContent(area(busy, slice -> 1));
  }

  private String area(ToDoubleFunction<Slice> bottom, ToDoubleFunction<Slice> top) {
    StringBuilder path = new StringBuilder();
    for (Slice slice : slices) {
      long left = Math.round(getWidth() * part(slice.from()));
      path.append(
          String.format(
              Locale.ROOT,
              "M%d %.1fH%dV%.1fH%dZ",
              left,
              getHeight() * (1 - bottom.applyAsDouble(slice)),
              Math.round(getWidth() * part(slice.to())),
              getHeight() * (1 - top.applyAsDouble(slice)),
              left));
    }
    return path.toString();
  }
}
