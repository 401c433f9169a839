package io.trainyard.contract.internal.series;

import io.trainyard.contract.script.ScriptSeries;
import java.util.ArrayList;
import java.util.List;

/** One metric in bounded memory: whenever it is full, neighbours are merged. Not thread-safe. */
final class ThinnedCurve {
  static final int CAPACITY = 1_000;

  private final List<Bucket> buckets = new ArrayList<>();
  private long bucketSize = 1;
  private double last;

  /** The mean of some values that follow each other, at the step of the last. */
  record Bucket(long step, double mean, long count) {
    Bucket merge(Bucket next) {
      long both = count + next.count;
      return new Bucket(
          next.step,
          mean * ((double) count / both) + next.mean * ((double) next.count / both),
          both);
    }
  }

  record Stored(List<Bucket> buckets, long bucketSize, double last) {}

  static ThinnedCurve of(Stored stored) {
    ThinnedCurve curve = new ThinnedCurve();
    curve.buckets.addAll(stored.buckets());
    curve.bucketSize = stored.bucketSize();
    curve.last = stored.last();
    return curve;
  }

  static ThinnedCurve of(ScriptSeries.Curve sent) {
    ThinnedCurve curve = new ThinnedCurve();
    int size = sent.values().size();
    while (size > 0 && curve.bucketSize * size < sent.count()) {
      curve.bucketSize *= 2;
    }
    for (int i = 0; i < size; i++) {
      long count = Math.min(curve.bucketSize, sent.count() - i * curve.bucketSize);
      curve.buckets.add(new Bucket(sent.steps().get(i), sent.values().get(i), Math.max(1, count)));
    }
    curve.last = sent.last();
    return curve;
  }

  Stored stored() {
    return new Stored(List.copyOf(buckets), bucketSize, last);
  }

  void add(long step, double value) {
    last = value;
    append(new Bucket(step, value, 1));
    shrinkTo(CAPACITY);
  }

  double last() {
    return last;
  }

  ScriptSeries.Curve curve(String name, int max) {
    ThinnedCurve smaller = of(stored());
    smaller.shrinkTo(max);
    return new ScriptSeries.Curve(
        name,
        smaller.buckets.stream().map(Bucket::step).toList(),
        smaller.buckets.stream().map(Bucket::mean).toList(),
        buckets.stream().mapToLong(Bucket::count).sum(),
        last);
  }

  private void append(Bucket next) {
    int end = buckets.size() - 1;
    if (end >= 0 && buckets.get(end).count() + next.count() <= bucketSize) {
      buckets.set(end, buckets.get(end).merge(next));
    } else {
      buckets.add(next);
    }
  }

  private void shrinkTo(int max) {
    while (buckets.size() > max) {
      List<Bucket> finer = List.copyOf(buckets);
      buckets.clear();
      bucketSize *= 2;
      finer.forEach(this::append);
    }
  }
}
