package io.trainyard.node.history;

import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.contract.telemetry.SeriesValues;
import io.trainyard.node.history.SeriesCurve.Part;
import io.trainyard.node.history.SeriesExtent.Bounds;
import java.util.ArrayList;
import java.util.Arrays;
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
  private static final int PARTS_AT_ONCE = 32;
  private static final int MAX_HELD_POINTS = 200_000;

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
    if (axis == null && (isTime() || curve.isAscending())) {
      List<SeriesPoint> outline = inRange(placed(curve.outline()));
      if (outline.size() >= query.points() / 2
          && SeriesPoint.weight(outline) > 2L * query.points()) {
        return Optional.of(values(runId, outline, lowest(all), highest(all), false));
      }
    }
    List<SeriesPoint> held = new ArrayList<>();
    DoubleSummaryStatistics xs = new DoubleSummaryStatistics();
    boolean exact = true;
    for (List<SeriesPoint> points : (Iterable<List<SeriesPoint>>) logged()::iterator) {
      if (held.size() > MAX_HELD_POINTS) {
        List<SeriesPoint> wanted = inRange(held);
        held = new ArrayList<>(SeriesPoint.thin(wanted, MAX_HELD_POINTS / 2));
        exact &= held.size() == wanted.size();
      }
      held.addAll(points);
      points.forEach(point -> xs.accept(point.x()));
    }
    double minX = axis == null ? lowest(all) : xs.getMin();
    double maxX = axis == null ? highest(all) : xs.getMax();
    return held.isEmpty()
        ? Optional.empty()
        : Optional.of(values(runId, inRange(held), minX, maxX, exact));
  }

  private SeriesValues values(
      String runId, List<SeriesPoint> points, double minX, double maxX, boolean exact) {
    List<SeriesPoint> kept = SeriesPoint.thin(points, query.points());
    return new SeriesValues(
        runId,
        kept.stream().mapToDouble(SeriesPoint::x).toArray(),
        kept.stream().mapToDouble(SeriesPoint::value).toArray(),
        kept.stream().mapToDouble(SeriesPoint::mean).toArray(),
        minX,
        maxX,
        curve.extent().range().count(),
        exact && kept.size() == points.size());
  }

  /** The values in the range and some around it, in the logged order. Reads while it is used. */
  Stream<List<SeriesPoint>> logged() {
    List<Part> parts =
        axis == null
            ? around(curve.parts(), query.least(), query.most(), this::lowest, this::highest)
            : curve.parts();
    return parts.stream()
        .gather(Gatherers.windowFixed(PARTS_AT_ONCE))
        .map(some -> placed(some.stream().flatMap(part -> part.points().get().stream()).toList()));
  }

  /** The parts that overlap a range, and the nearest one on each side, which has the neighbour. */
  private static List<Part> around(
      List<Part> parts,
      double from,
      double to,
      ToDoubleFunction<Bounds> lowest,
      ToDoubleFunction<Bounds> highest) {
    double below =
        parts.stream()
            .map(Part::bounds)
            .mapToDouble(highest)
            .filter(x -> x < from)
            .max()
            .orElse(from);
    double above =
        parts.stream().map(Part::bounds).mapToDouble(lowest).filter(x -> x > to).min().orElse(to);
    return parts.stream()
        .filter(part ->
            highest.applyAsDouble(part.bounds()) >= below
                && lowest.applyAsDouble(part.bounds()) <= above)
        .toList();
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
        ? points.stream().map(point -> point.placed(point.at(), point.at() / 1000.0)).toList()
        : points;
  }

  /** Places each point at the value of the axis at its step, or else at the nearest earlier one. */
  private static List<SeriesPoint> joined(List<SeriesPoint> points, SeriesCurve axis) {
    long[] steps = points.stream().mapToLong(SeriesPoint::step).sorted().distinct().toArray();
    @Nullable SeriesPoint[] nearest = new SeriesPoint[steps.length + 1];
    double first = (double) steps[0];
    double last = (double) steps[steps.length - 1];
    for (Part part :
        around(axis.parts(), first, last, b -> (double) b.minStep(), b -> (double) b.maxStep())) {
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
        joined.add(point.placed(point.at(), x.value()));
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
    List<SeriesPoint> points = axis == null ? sortedWithoutRepeats(logged) : logged;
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
    sorted.sort(Comparator.comparingDouble(SeriesPoint::x));
    List<SeriesPoint> kept = new ArrayList<>(sorted.size());
    for (int i = 0; i < sorted.size(); i++) {
      if (i + 1 == sorted.size() || sorted.get(i).x() < sorted.get(i + 1).x()) {
        kept.add(sorted.get(i));
      }
    }
    return kept;
  }
}
