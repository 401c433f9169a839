package io.trainyard.node.history;

import io.trainyard.contract.internal.series.Extremes;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Neighbouring points of a run's curves, reduced to those that a chart needs: the first, the last,
 * and those with the lowest and highest loss, speed and score.
 *
 * @param size number of points before the reduction
 * @param points the remaining points, in order
 * @param lastIterations the last iteration of each attempt in the segment
 */
record CurveSegment(long size, List<Metric.Iteration> points, Map<Integer, Long> lastIterations) {
  private static final List<ToDoubleFunction<Metric.Iteration>> CURVES =
      List.of(Metric.Iteration::loss, Metric.Iteration::imagesPerSecond, CurveSegment::score);

  CurveSegment {
    points = List.copyOf(points);
    lastIterations = Map.copyOf(lastIterations);
  }

  static CurveSegment of(Metric.Iteration point) {
    return new CurveSegment(1, List.of(point), Map.of(point.attempt(), point.iteration()));
  }

  CurveSegment merge(CurveSegment next) {
    List<Metric.Iteration> all = new ArrayList<>(points);
    all.addAll(next.points);
    Map<Integer, Long> last = new HashMap<>(lastIterations);
    last.putAll(next.lastIterations);
    return new CurveSegment(size + next.size, reduce(all), last);
  }

  private static double score(Metric.Iteration point) {
    Score score = point.trainingScore();
    return score == null ? Double.NaN : score.value();
  }

  private static List<Metric.Iteration> reduce(List<Metric.Iteration> points) {
    BitSet kept = new BitSet();
    kept.set(0);
    kept.set(points.size() - 1);
    for (ToDoubleFunction<Metric.Iteration> curve : CURVES) {
      Extremes.mark(kept, 0, points.size(), i -> curve.applyAsDouble(points.get(i)));
    }
    return kept.stream().mapToObj(points::get).toList();
  }

  /** Returns whether all points still count, also those that are no longer there. */
  boolean counts(Counting counting) {
    return lastIterations.entrySet().stream()
        .allMatch(last -> counting.metric(last.getKey(), last.getValue()));
  }
}
