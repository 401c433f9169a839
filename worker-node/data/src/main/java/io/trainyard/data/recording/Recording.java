package io.trainyard.data.recording;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.SeriesPreparation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The steps of a track that become one item.
 *
 * @param channels the position in the track of each channel of the item; -1 if it is missing
 * @param to the step after the last one
 */
@SuppressWarnings("ArrayRecordComponent")
record Recording(Track track, int[] channels, int from, int to, String label) {
  static Recording whole(Track track, int[] channels) {
    return new Recording(track, channels, 0, track.length(), track.label());
  }

  /**
   * Returns why no item can be made of it, as the end of a sentence.
   *
   * @param names of the item's channels
   */
  Optional<String> fault(List<String> names) {
    int steps = to - from;
    int limit = Math.min(SeriesPreparation.MAX_STEPS, SeriesPreparation.MAX_VALUES / names.size());
    if (steps < SeriesOptions.MIN_LENGTH) {
      return Optional.of(ImportNote.FAULT_FEW_STEPS.sentence(steps, SeriesOptions.MIN_LENGTH));
    }
    if (steps > limit) {
      return Optional.of(ImportNote.FAULT_MANY_STEPS.sentence(limit));
    }
    return IntStream.range(0, channels.length)
        .filter(channel -> channels[channel] < 0 || written(channel).allMatch(Double::isNaN))
        .mapToObj(channel -> ImportNote.FAULT_CHANNEL.sentence(names.get(channel)))
        .findFirst();
  }

  long gaps() {
    return IntStream.range(0, channels.length)
        .mapToLong(channel -> written(channel).filter(Double::isNaN).count())
        .sum();
  }

  /** The values of each channel, with gaps interpolated. It must have no fault. */
  double[][] values() {
    return IntStream.range(0, channels.length)
        .mapToObj(channel -> filled(written(channel).toArray()))
        .toArray(double[][]::new);
  }

  /**
   * Stretches to this many steps, rounded as they are staged, so that equal recordings give equal
   * items.
   */
  double[][] stretched(int steps) {
    return Arrays.stream(values())
        .map(channel ->
            IntStream.range(0, steps)
                .mapToDouble(step -> (float) SeriesPreparation.stretched(channel, step, steps))
                .toArray())
        .toArray(double[][]::new);
  }

  private DoubleStream written(int channel) {
    float[] values = track.values()[channels[channel]];
    return IntStream.range(from, Math.min(to, values.length)).mapToDouble(step -> values[step]);
  }

  /** A gap lies on the line between its neighbours; at an end, it repeats the nearest value. */
  private static double[] filled(double[] values) {
    int known = -1;
    for (int step = 0; step < values.length; step++) {
      if (!Double.isNaN(values[step])) {
        double before = values[known < 0 ? step : known];
        for (int gap = known + 1; gap < step; gap++) {
          values[gap] = before + (values[step] - before) * (gap - known) / (step - known);
        }
        known = step;
      }
    }
    Arrays.fill(values, known + 1, values.length, values[known]);
    return values;
  }
}
