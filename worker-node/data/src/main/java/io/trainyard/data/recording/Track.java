package io.trainyard.data.recording;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.data.item.Split;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.data.table.cell.WordIndex;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A recording, or a log that is still to be cut into windows.
 *
 * @param label empty if it has none, or if its steps differ in it
 * @param values of each channel, with NaN for a gap
 * @param steps null unless it was read from a row for each step
 */
@SuppressWarnings("ArrayRecordComponent")
public record Track(
    Place place, String label, List<String> channels, float[][] values, @Nullable Steps steps) {
  /** Larger values count as gaps, so that their squares can be added up. */
  private static final double MAX_VALUE = 1e30;

  /**
   * Where a track was found.
   *
   * @param name its id, its file or its number
   * @param line from 1; 0 for a whole file
   * @param person empty if nothing names one
   */
  public record Place(
      SeriesSource source, String name, String file, long line, String person, Split split) {
    DatasetFault fault(String why) {
      return new DatasetFault(file, line == 0 ? null : line, null, why);
    }
  }

  /**
   * The rows of a track.
   *
   * @param labels of each step; empty for a step without one
   */
  public record Steps(StepRows table, Timeline timeline, List<String> labels) {}

  static float value(double parsed) {
    return Math.abs(parsed) > MAX_VALUE ? Float.NaN : (float) parsed;
  }

  /** Removes the gaps at the end, with which files pad short recordings. */
  static float[] trimmed(float[] values, int length) {
    int end = length;
    while (end > 0 && Float.isNaN(values[end - 1])) {
      end--;
    }
    return Arrays.copyOf(values, end);
  }

  /** Returns the same label for 1, 1.0 and 1.0000000e+00, and none for a gap. */
  static String label(CharSequence cell) {
    if (cell.isEmpty() || GapWords.isCertain(cell)) {
      return "";
    }
    String name = WordIndex.name(cell.toString());
    return name.matches("[+-]?\\d\\.\\d+[eE][+-]\\d\\d")
        ? ValueText.of(Double.parseDouble(name), null)
        : name;
  }

  /** The steps of its longest channel. */
  public int length() {
    return Arrays.stream(values).mapToInt(channel -> channel.length).max().orElse(0);
  }

  String labelAt(int step) {
    return steps == null ? label : steps.labels().get(step);
  }

  boolean pausesBefore(int step) {
    return steps != null && steps.timeline().pauses().get(step);
  }

  public boolean changesLabel() {
    return label.isEmpty() && steps != null && !steps.labels().stream().allMatch(String::isEmpty);
  }

  /** The time of each step; empty without a column of times. */
  public double[] times() {
    return steps == null ? new double[0] : steps.table().times(steps.timeline());
  }

  long lineAt(int step) {
    return steps == null ? place.line() : steps.table().line(steps.timeline().rowNear(step));
  }

  /** The time of a step or, without one, the number of its row. */
  String momentAt(int step) {
    return steps == null
        ? Integer.toString(step + 1)
        : steps.table().moment(steps.timeline().rowNear(step));
  }

  /**
   * The position of each wanted channel; -1 if it is missing. Channels without names go by their
   * order.
   */
  int[] find(List<String> wanted) {
    int[] found = wanted.stream().mapToInt(WordIndex.of(channels)::find).toArray();
    boolean byOrder =
        channels.size() == wanted.size()
            && (wanted.size() == 1 || areNumbered(channels) || areNumbered(wanted));
    return byOrder ? IntStream.range(0, found.length).toArray() : found;
  }

  private static boolean areNumbered(List<String> names) {
    return names.stream().allMatch(name -> name.matches("(channel )?\\d+"));
  }
}
