package io.trainyard.data.recording;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.GroupMembers;
import io.trainyard.data.split.Groups;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The rows of a track as evenly spaced steps.
 *
 * @param rows the row of each step; for a step that the times show to be missing, the complement of
 *     the row before it
 * @param pauses the steps before which the track was interrupted
 * @param notes what had to be mended
 */
@SuppressWarnings("ArrayRecordComponent")
record Timeline(int[] rows, BitSet pauses, List<ImportNote> notes) {
  /** A longer hole is a pause, which no window spans. */
  private static final int MAX_MISSING = 25;

  /** If more than one in this many times repeats, that is no accident. */
  private static final int RARE = 5;

  /**
   * @param times of all rows of the table
   * @param room the most steps to which missing ones may fill it
   */
  static Timeline of(int[] written, double[] times, long room) {
    int[] sorted = sorted(written, times);
    long repeats = repeats(sorted, times);
    boolean frequent = RARE * repeats > written.length;
    boolean repeatFarApart = !Shares.isHalfOrMore(repeats(written, times), repeats);
    if (frequent && repeatFarApart && restarts(written, times)) {
      return spaced(written, times, room, List.of(ImportNote.TIMES_RESTART));
    }
    List<ImportNote> notes = new ArrayList<>();
    if (!Arrays.equals(sorted, written)) {
      notes.add(ImportNote.TIMES_SORTED);
    }
    if (repeats > 0) {
      notes.add(frequent ? ImportNote.TIMES_COARSE : ImportNote.TIMES_REPEATED);
    }
    int[] different =
        IntStream.range(0, sorted.length)
            .filter(i -> frequent || i == 0 || times[sorted[i]] != times[sorted[i - 1]])
            .map(i -> sorted[i])
            .toArray();
    return spaced(different, times, frequent ? 0 : room, notes);
  }

  private static int[] sorted(int[] rows, double[] times) {
    GroupMembers byTime =
        new GroupMembers(
            Groups.ranks(Arrays.stream(rows).mapToDouble(row -> times[row]).toArray()));
    return IntStream.range(0, rows.length).map(i -> rows[byTime.itemAt(i)]).toArray();
  }

  private static DoubleStream distances(int[] rows, double[] times) {
    return IntStream.range(1, rows.length).mapToDouble(i -> times[rows[i]] - times[rows[i - 1]]);
  }

  private static long repeats(int[] rows, double[] times) {
    return distances(rows, times).filter(distance -> distance == 0).count();
  }

  /** Returns whether the clock seldom goes back, as where sessions follow each other. */
  private static boolean restarts(int[] rows, double[] times) {
    return RARE * distances(rows, times).filter(distance -> distance < 0).count() <= rows.length;
  }

  private static Timeline spaced(int[] rows, double[] times, long room, List<ImportNote> notes) {
    double[] forward = distances(rows, times).filter(distance -> distance > 0).sorted().toArray();
    double usual = forward.length == 0 ? 1 : forward[(forward.length - 1) / 2];
    // The margin keeps a clock that jitters from making gaps.
    double[] missing =
        distances(rows, times)
            .map(distance -> distance < 0 ? Double.NaN : Math.floor(distance / usual - 0.75))
            .toArray();
    double all = Arrays.stream(missing).filter(count -> count > 0 && count <= MAX_MISSING).sum();
    boolean filled = all <= rows.length && all + rows.length <= room;
    IntStream.Builder steps = IntStream.builder().add(rows[0]);
    BitSet pauses = new BitSet();
    for (int i = 1, step = 1; i < rows.length; i++, step++) {
      pauses.set(step, !(missing[i - 1] <= MAX_MISSING));
      for (int gap = 0; filled && gap < missing[i - 1] && !pauses.get(step); gap++, step++) {
        steps.add(~rows[i - 1]);
      }
      steps.add(rows[i]);
    }
    return new Timeline(steps.build().toArray(), pauses, notes);
  }

  /** The row of a step, or the last one before it. */
  int rowNear(int step) {
    return rows[step] < 0 ? ~rows[step] : rows[step];
  }

  /** The time of each step. Those that are missing or share a time are spread up to the next. */
  double[] times(double[] column) {
    double[] times = new double[rows.length];
    double usual = (column[rowNear(rows.length - 1)] - column[rows[0]]) / rows.length;
    for (int from = 0, to = 1; to <= rows.length; to++) {
      double start = column[rowNear(from)];
      if (to == rows.length || column[rowNear(to)] != start) {
        double distance = to == rows.length ? usual : (column[rowNear(to)] - start) / (to - from);
        for (int step = from; step < to; step++) {
          times[step] = start + (step - from) * distance;
        }
        from = to;
      }
    }
    return times;
  }

  /** The steps of a channel, from its values in all rows of the table. */
  float[] arrange(float[] column) {
    float[] steps = new float[rows.length];
    for (int step = 0; step < steps.length; step++) {
      steps[step] = rows[step] < 0 ? Float.NaN : column[rows[step]];
    }
    return steps;
  }
}
