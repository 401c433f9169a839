package io.trainyard.node.history;

import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.contract.telemetry.SeriesValues;
import io.trainyard.node.history.SeriesCurve.Part;
import io.trainyard.node.history.SeriesExtent.Bounds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers a query for one run, in bounded memory. Blocking.
 *
 * @param axis the curve that gives x; null for the step or the time
 */
record SeriesReader(SeriesQuery query, SeriesCurve curve, @Nullable SeriesCurve axis) {
  private static final int PARTS_AT_ONCE = 8;
  private static final int MAX_HELD_POINTS = 100_000;
  private static final Comparator<SeriesPoint> BY_X = Comparator.comparingDouble(SeriesPoint::x);

  /** Returns empty if the run lacks one of the metrics. */
  static Optional<SeriesReader> of(SeriesIndex index, SeriesQuery query) {
    Optional<SeriesCurve> axis = query.xMetric().flatMap(index::curve);
    return axis.isEmpty() && query.xMetric().isPresent()
        ? Optional.empty()
        : index.curve(query.name()).map(curve -> new SeriesReader(query, curve, axis.orElse(null)));
  }

  /** Reads all rows that {@link #logged} needs. */
  boolean hasValues() {
    return logged().mapToLong(List::size).sum() > 0;
  }

  /** Returns empty if no value has an x. */
  Optional<SeriesValues> read(String runId) {
    Bounds all = curve.extent().bounds();
    // Only all values show which of the repeats of a step is the last.
    if (isTime() || isSorted()) {
      List<SeriesPoint> outline = inRange(placed(curve.outline()));
      if (outline.size() >= query.points() / 2
          && SeriesPoint.weight(outline) > 2L * query.points()) {
        return Optional.of(values(runId, outline, lowest(all), highest(all)));
      }
    }
    List<SeriesPoint> held = new ArrayList<>();
    DoubleSummaryStatistics xs = new DoubleSummaryStatistics();
    for (List<SeriesPoint> points :
        (Iterable<List<SeriesPoint>>) (isSorted() ? reduced() : logged())::iterator) {
      if (held.size() > MAX_HELD_POINTS) {
        held = new ArrayList<>(SeriesPoint.thin(inRange(held), MAX_HELD_POINTS / 2));
      }
      held.addAll(points);
      points.forEach(point -> xs.accept(point.x()));
    }
    double minX = axis == null ? lowest(all) : xs.getMin();
    double maxX = axis == null ? highest(all) : xs.getMax();
    return held.isEmpty()
        ? Optional.empty()
        : Optional.of(values(runId, inRange(held), minX, maxX));
  }

  private SeriesValues values(String runId, List<SeriesPoint> points, double minX, double maxX) {
    List<SeriesPoint> kept = SeriesPoint.thin(points, query.points());
    double[] x = new double[kept.size()];
    double[] values = new double[kept.size()];
    double[] means = new double[kept.size()];
    boolean exact = true;
    for (int i = 0; i < x.length; i++) {
      SeriesPoint point = kept.get(i);
      x[i] = point.x();
      values[i] = point.value();
      means[i] = point.mean();
      exact &= point.weight() == 1;
    }
    return new SeriesValues(
        runId, x, values, means, minX, maxX, curve.extent().range().count(), exact);
  }

  /** The values in the range and some around it, in the logged order. Reads while it is used. */
  Stream<List<SeriesPoint>> logged() {
    return wantedParts().stream()
        .gather(Gatherers.windowFixed(PARTS_AT_ONCE))
        .map(some -> placed(some.stream().flatMap(part -> part.points().get().stream()).toList()));
  }

  /**
   * The usual curve is sorted, so each part can be cut and thinned at once, which is much faster.
   */
  private Stream<List<SeriesPoint>> reduced() {
    List<Part> parts = wantedParts();
    int share =
        Math.max(SeriesQuery.MIN_POINTS, 4 * query.points() / Math.max(1, parts.size() - 2));
    return parts.stream()
        .map(part -> {
          List<SeriesPoint> points = part.points().get();
          int from = Math.max(0, countBelow(query.least(), points) - 1);
          int to = Math.min(points.size(), countBelow(Math.nextUp(query.most()), points) + 1);
          return SeriesPoint.thin(points.subList(from, to), share);
        });
  }

  private static int countBelow(double x, List<SeriesPoint> sorted) {
    SeriesPoint key = SeriesPoint.logged(0, 0, 0).placed(x);
    int found = Collections.binarySearch(sorted, key, BY_X);
    return found < 0 ? -found - 1 : found;
  }

  private List<Part> wantedParts() {
    List<Part> all = curve.parts();
    return axis == null
        ? around(all, query.least(), query.most(), isSorted(), this::lowest, this::highest)
        : all;
  }

  /** The parts that overlap a range, and those with the nearest value on each side of it. */
  private static List<Part> around(
      List<Part> parts,
      double from,
      double to,
      boolean sorted,
      ToDoubleFunction<Bounds> lowest,
      ToDoubleFunction<Bounds> highest) {
    List<Bounds> all = parts.stream().map(Part::bounds).toList();
    double below =
        all.stream()
            .mapToDouble(sorted ? lowest : highest)
            .filter(x -> x < from)
            .max()
            .orElse(from);
    double above =
        all.stream().mapToDouble(sorted ? highest : lowest).filter(x -> x > to).min().orElse(to);
    return parts.stream()
        .filter(part ->
            highest.applyAsDouble(part.bounds()) >= below
                && lowest.applyAsDouble(part.bounds()) <= above)
        .toList();
  }

  private boolean isSorted() {
    return query.x().equals(SeriesQuery.STEP) && curve.isAscending();
  }

  private boolean isTime() {
    return query.x().equals(SeriesQuery.TIME);
  }

  private double lowest(Bounds bounds) {
    return isTime() ? bounds.minAt() / 1000.0 : (double) bounds.minStep();
  }

  private double highest(Bounds bounds) {
    return isTime() ? bounds.maxAt() / 1000.0 : (double) bounds.maxStep();
  }

  private List<SeriesPoint> placed(List<SeriesPoint> points) {
    if (axis != null && !points.isEmpty()) {
      return joined(points, axis);
    }
    return isTime()
        ? points.stream().map(point -> point.placed(point.at() / 1000.0)).toList()
        : points;
  }

  /** Places each point at the value of the axis at its step, or else at the nearest earlier one. */
  private static List<SeriesPoint> joined(List<SeriesPoint> points, SeriesCurve axis) {
    long[] steps = points.stream().mapToLong(SeriesPoint::step).sorted().distinct().toArray();
    @Nullable SeriesPoint[] nearest = new SeriesPoint[steps.length + 1];
    double first = (double) steps[0];
    double last = (double) steps[steps.length - 1];
    for (Part part :
        around(
            axis.parts(),
            first,
            last,
            axis.isAscending(),
            b -> (double) b.minStep(),
            b -> (double) b.maxStep())) {
      for (SeriesPoint point : part.points().get()) {
        int place = placeOf(point.step(), steps);
        SeriesPoint known = nearest[place];
        nearest[place] = known == null || known.step() <= point.step() ? point : known;
      }
    }
    for (int i = 1; i < nearest.length; i++) {
      nearest[i] = nearest[i] == null ? nearest[i - 1] : nearest[i];
    }
    List<SeriesPoint> joined = new ArrayList<>();
    for (SeriesPoint point : points) {
      SeriesPoint x = nearest[placeOf(point.step(), steps)];
      if (x != null && Double.isFinite(x.value())) {
        joined.add(point.placed(x.value()));
      }
    }
    return joined;
  }

  /** The index of the first of the sorted steps that is not below this one. */
  private static int placeOf(long step, long[] steps) {
    int found = Arrays.binarySearch(steps, step);
    return found < 0 ? -found - 1 : found;
  }

  /** Keeps the ends of each line that touches the range; if none does, the nearest point. */
  private List<SeriesPoint> inRange(List<SeriesPoint> logged) {
    List<SeriesPoint> points = axis != null || isSorted() ? logged : sortedWithoutRepeats(logged);
    List<SeriesPoint> kept = new ArrayList<>();
    for (int i = 0; i < points.size(); i++) {
      double before = points.get(Math.max(0, i - 1)).x();
      double x = points.get(i).x();
      double after = points.get(Math.min(i + 1, points.size() - 1)).x();
      if (query.overlaps(
          Math.min(x, Math.min(before, after)), Math.max(x, Math.max(before, after)))) {
        kept.add(points.get(i));
      }
    }
    if (kept.isEmpty()) {
      points.stream()
          .min(
              Comparator.comparingDouble(
                  point -> Math.max(query.least() - point.x(), point.x() - query.most())))
          .ifPresent(kept::add);
    }
    return kept;
  }

  private static List<SeriesPoint> sortedWithoutRepeats(List<SeriesPoint> logged) {
    List<SeriesPoint> sorted = new ArrayList<>(logged);
    sorted.sort(BY_X);
    List<SeriesPoint> kept = new ArrayList<>(sorted.size());
    for (int i = 0; i < sorted.size(); i++) {
      if (i + 1 == sorted.size() || sorted.get(i).x() < sorted.get(i + 1).x()) {
        kept.add(sorted.get(i));
      }
    }
    return kept;
  }
}
