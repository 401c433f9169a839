package io.trainyard.data.extension.forecast;

import io.trainyard.contract.forecast.TimeStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoublePredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the few times that lie far before or after all others, as after a slip in the year. One of
 * them would be the end of its series, or the start of a long gap.
 */
final class StrayTimes {
  private static final double DAY = TimeStep.DAY_SECONDS;
  private static final double YEAR = 365.25 * DAY;
  private static final double MIN_GAP = 28 * DAY;

  /** A gap is unusual if it is at least this many times the longest pause. */
  private static final int PAUSES = 4;

  private final double[] sorted;
  private final KnownHistory known;

  /** Rows that no unusual gap divides. */
  private record Group(double first, double last, int rows, int days) {
    double distance(double time) {
      return Math.max(0, Math.max(first - time, time - last));
    }
  }

  private StrayTimes(Observations rows, KnownHistory known) {
    this.sorted = IntStream.range(0, rows.rows()).mapToDouble(rows::time).toArray();
    this.known = known;
    Arrays.sort(sorted);
  }

  /** Returns a test of whether the row with an index is stray. Needs at least one row. */
  static IntPredicate of(Observations rows, boolean dates, KnownHistory known) {
    StrayTimes times = new StrayTimes(rows, known);
    IntPredicate far = times.far(rows, dates);
    // A whole series may lie in another period, unless the model knows better.
    BitSet near = new BitSet();
    List<List<String>> ids = rows.ids();
    IntStream.range(0, ids.size()).filter(i -> known.goesOn(ids.get(i))).forEach(near::set);
    IntStream.range(0, rows.rows()).filter(far.negate()).forEach(row -> near.set(rows.series(row)));
    return far.and(row -> near.get(rows.series(row)));
  }

  /** A plan may name a single day that is months ahead. */
  private IntPredicate far(Observations rows, boolean dates) {
    DoublePredicate beyond = beyondSpan();
    DoublePredicate mistyped = dates ? beyond.or(inOtherYear()) : beyond;
    double middle = sorted[sorted.length / 2];
    IntPredicate planned = row -> Float.isNaN(rows.value(row)) && rows.time(row) > middle;
    return row -> (planned.test(row) ? beyond : mistyped).test(rows.time(row));
  }

  /** Returns a test for times that lie further from the others than those span. */
  private DoublePredicate beyondSpan() {
    if (sorted.length < Horizons.MIN_VALUES) {
      return time -> false;
    }
    int few = 1 + sorted.length / 100;
    double first = sorted[few];
    double last = sorted[sorted.length - 1 - few];
    double span = Math.max(last - first, known.span());
    return time -> span > 0 && (time < first - span || time > last + span);
  }

  private DoublePredicate inOtherYear() {
    double gap = Math.max(MIN_GAP, PAUSES * Math.max(longestPause(), known.usualDistance()));
    List<Group> groups = groups(gap);
    Group main = Collections.max(groups, Comparator.comparingInt(Group::rows));
    Predicate<Group> real = group -> group.equals(main) || !isSlip(group, main, gap);
    List<Group> kept = groups.stream().filter(real).toList();
    double first = kept.get(0).first();
    double last = kept.getLast().last();
    return time -> 2 * main.rows() > sorted.length && (time < first || time > last);
  }

  /** A shop that opens again soon has more rows than a slip explains. */
  private boolean isSlip(Group group, Group main, double gap) {
    double distance = main.distance(group.first());
    double years = Math.rint((group.first() - (main.first() + main.last()) / 2) / YEAR);
    boolean fitsOtherYear = main.distance(group.first() - years * YEAR) <= gap;
    boolean few = distance > YEAR / 2 ? group.days() <= 2 : group.rows() == 1;
    return few && fitsOtherYear && !known.endsNear(group.first(), gap);
  }

  /** Leaves out the outermost days, because they are the ones in doubt. */
  private double longestPause() {
    double[] pauses =
        IntStream.range(1, sorted.length)
            .filter(this::beginsDay)
            .mapToDouble(i -> sorted[i] - sorted[i - 1])
            .toArray();
    int few = 3 + pauses.length / 100;
    return IntStream.range(few, pauses.length - few).mapToDouble(i -> pauses[i]).max().orElse(0);
  }

  private List<Group> groups(double gap) {
    List<Group> groups = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= sorted.length; to++) {
      if (to == sorted.length || sorted[to] - sorted[to - 1] > gap) {
        int days = 1 + (int) IntStream.range(from + 1, to).filter(this::beginsDay).count();
        groups.add(new Group(sorted[from], sorted[to - 1], to - from, days));
        from = to;
      }
    }
    return groups;
  }

  private boolean beginsDay(int place) {
    return Math.floor(sorted[place] / DAY) > Math.floor(sorted[place - 1] / DAY);
  }
}
