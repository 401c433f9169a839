package io.trainyard.contract.internal.series;

import io.trainyard.contract.telemetry.RunSeries;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One metric in bounded memory. It keeps the extremes of neighbouring values, which users see, and
 * their means, which smoothing and the diagnosis need. Not thread-safe.
 */
final class ThinnedCurve {
  static final int CAPACITY = 1_000;

  private final List<Bucket> buckets = new ArrayList<>();
  private List<Logged> kept = new ArrayList<>();
  private long bucketSize = 1;

  /** Of each so many values, the extremes are kept. */
  private long span = 1;

  private long count;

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

  /** A value, and how many were logged before it. */
  record Logged(long index, long step, double value) {}

  /** Version 0.7.0 stored only the buckets and their size. */
  record Stored(
      List<Bucket> buckets, long bucketSize, @Nullable List<Logged> kept, @Nullable Long span) {}

  static ThinnedCurve of(Stored stored) {
    ThinnedCurve curve = new ThinnedCurve();
    curve.buckets.addAll(stored.buckets());
    curve.bucketSize = stored.bucketSize();
    curve.kept.addAll(Objects.requireNonNull(stored.kept()));
    curve.span = Objects.requireNonNull(stored.span());
    curve.count = stored.buckets().stream().mapToLong(Bucket::count).sum();
    return curve;
  }

  /** Each point that was sent stands for an equal share of the logged values. */
  static ThinnedCurve of(RunSeries.Curve sent) {
    ThinnedCurve curve = new ThinnedCurve();
    int size = sent.values().size();
    for (int i = 0; i < size; i++) {
      long share = sent.count() * (i + 1) / size - curve.count;
      curve.add(new Bucket(sent.steps().get(i), sent.means().get(i), share), sent.values().get(i));
    }
    return curve;
  }

  Stored stored() {
    return new Stored(List.copyOf(buckets), bucketSize, List.copyOf(kept), span);
  }

  void add(long step, double value) {
    add(new Bucket(step, value, 1), value);
  }

  private void add(Bucket bucket, double value) {
    kept.add(new Logged(count, bucket.step(), value));
    count += bucket.count();
    append(bucket);
    shrinkBuckets();
    // With this slack, most values cause no reduction.
    if (kept.size() > 2 * CAPACITY) {
      keepAtMost(CAPACITY);
    }
  }

  /**
   * Returns it without the values from this step on. Of a thinned curve, the count and the means
   * are then estimates.
   */
  ThinnedCurve before(long step) {
    if (highestStep() < step) {
      return this;
    }
    ThinnedCurve rest = new ThinnedCurve();
    List<Double> means = meansAround(kept);
    for (int i = 0; i < kept.size(); i++) {
      Logged point = kept.get(i);
      if (point.step() < step) {
        long share = point.index() - (i == 0 ? -1 : kept.get(i - 1).index());
        rest.add(new Bucket(point.step(), means.get(i), share), point.value());
      }
    }
    return rest;
  }

  /** Returns -1 without values. */
  long highestStep() {
    return kept.stream().mapToLong(Logged::step).max().orElse(-1);
  }

  double last() {
    return kept.getLast().value();
  }

  /** Returns at most {@code max} of the logged values; {@code max} is at least 6. */
  RunSeries.Curve curve(String name, int max) {
    ThinnedCurve smaller = of(stored());
    smaller.keepAtMost(max);
    return new RunSeries.Curve(
        name,
        smaller.kept.stream().map(Logged::step).toList(),
        smaller.kept.stream().map(Logged::value).toList(),
        meansAround(smaller.kept),
        count,
        last());
  }

  /** Returns the curve with the means as its values. */
  RunSeries.Curve means(String name) {
    List<Double> means = buckets.stream().map(Bucket::mean).toList();
    return new RunSeries.Curve(
        name, buckets.stream().map(Bucket::step).toList(), means, means, count, last());
  }

  private List<Double> meansAround(List<Logged> points) {
    List<Double> means = new ArrayList<>();
    long end = 0;
    for (Bucket bucket : buckets) {
      end += bucket.count();
      while (means.size() < points.size() && points.get(means.size()).index() < end) {
        means.add(bucket.mean());
      }
    }
    return means;
  }

  private void keepAtMost(int max) {
    if (kept.size() > max) {
      kept = extremes();
    }
    while (kept.size() > max) {
      span *= 2;
      kept = extremes();
    }
  }

  /** The first and the last value remain, too, and so does the last finite one. */
  private List<Logged> extremes() {
    BitSet chosen = new BitSet();
    chosen.set(0);
    chosen.set(kept.size() - 1);
    IntStream.range(0, kept.size())
        .filter(i -> Double.isFinite(kept.get(i).value()))
        .max()
        .ifPresent(chosen::set);
    int from = 0;
    for (int to = 1; to <= kept.size(); to++) {
      if (to == kept.size() || kept.get(to).index() / span > kept.get(from).index() / span) {
        Extremes.mark(chosen, from, to, i -> kept.get(i).value());
        from = to;
      }
    }
    return new ArrayList<>(chosen.stream().mapToObj(kept::get).toList());
  }

  private void append(Bucket next) {
    int end = buckets.size() - 1;
    if (end >= 0 && buckets.get(end).count() + next.count() <= bucketSize) {
      buckets.set(end, buckets.get(end).merge(next));
    } else {
      buckets.add(next);
    }
  }

  private void shrinkBuckets() {
    while (buckets.size() > CAPACITY) {
      List<Bucket> finer = List.copyOf(buckets);
      buckets.clear();
      bucketSize *= 2;
      finer.forEach(this::append);
    }
  }

  long count() {
    return count;
  }
}
