package io.trainyard.node.history;

import io.trainyard.contract.internal.series.Extremes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * A logged value, which may stand for a group of neighbours.
 *
 * @param at in milliseconds
 * @param x its place on the axis that a reader has asked for
 * @param mean of its group
 * @param weight how many values its group has. Only the last point of a group carries it, so that
 *     thinning a curve again never splits a group
 */
record SeriesPoint(long step, long at, double x, double value, double mean, long weight) {
  static SeriesPoint logged(long step, long at, double value) {
    return new SeriesPoint(step, at, step, value, value, 1);
  }

  SeriesPoint placed(double place) {
    return new SeriesPoint(step, at, place, value, mean, weight);
  }

  SeriesPoint shifted(long millis) {
    return new SeriesPoint(step, at + millis, (double) step, value, mean, weight);
  }

  static long weight(List<SeriesPoint> points) {
    long sum = 0;
    for (SeriesPoint point : points) {
      sum += point.weight;
    }
    return sum;
  }

  /** Keeps at most so many points: the first, the last, and the extremes of equal groups. */
  static List<SeriesPoint> thin(List<SeriesPoint> points, int most) {
    List<SeriesPoint> kept = points;
    long size = Long.highestOneBit(Math.max(2, 2 * weight(points) / most));
    for (; kept.size() > most; size *= 2) {
      kept = group(kept, size);
    }
    return kept;
  }

  private static List<SeriesPoint> group(List<SeriesPoint> points, long size) {
    List<SeriesPoint> kept = new ArrayList<>();
    long weight = 0;
    for (int from = 0, to = 0; from < points.size(); from = to) {
      long full = (weight / size + 1) * size;
      while (to < points.size() && weight < full) {
        weight += points.get(to++).weight;
      }
      addExtremes(points.subList(from, to), from == 0, to == points.size(), kept);
    }
    return kept;
  }

  private static void addExtremes(
      List<SeriesPoint> group, boolean first, boolean last, List<SeriesPoint> kept) {
    BitSet marked = new BitSet();
    marked.set(0, first);
    marked.set(group.size() - 1, last || marked.get(group.size() - 1));
    // An end of the curve may lie outside a zoomed chart, and must not displace an extreme in it.
    Extremes.mark(marked, first ? 1 : 0, group.size() - (last ? 1 : 0), i -> group.get(i).value);
    double sum = 0;
    long finite = 0;
    long all = 0;
    for (SeriesPoint point : group) {
      all += point.weight;
      if (Double.isFinite(point.mean)) {
        sum += point.mean * point.weight;
        finite += point.weight;
      }
    }
    for (int i = marked.nextSetBit(0); i >= 0; i = marked.nextSetBit(i + 1)) {
      SeriesPoint point = group.get(i);
      double mean = finite == 0 ? point.mean : sum / finite;
      long weight = i == marked.length() - 1 ? all : 0;
      kept.add(new SeriesPoint(point.step, point.at, point.x, point.value, mean, weight));
    }
  }
}
