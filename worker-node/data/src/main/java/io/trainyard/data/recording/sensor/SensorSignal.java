package io.trainyard.data.recording.sensor;

import io.trainyard.data.heuristics.Shares;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The values of one sensor of a recording.
 *
 * @param times of its steps; empty if its file has none
 */
@SuppressWarnings("ArrayRecordComponent")
record SensorSignal(List<String> channels, float[][] values, double[] times) {
  /** A sensor with this many times fewer steps than the fastest one is slow. */
  private static final int SLOW = 5;

  /** A value that is more steps away from a reading is a gap. */
  private static final int MAX_MISSING = 25;

  int length() {
    return values[0].length;
  }

  /** Returns whether both sensors ran at once, by the same clock. A slow one may report seldom. */
  boolean fits(SensorSignal fastest) {
    double[] own = clockBeside(fastest);
    double[] other = fastest.clockBeside(this);
    for (int step = 1; step < own.length; step++) {
      if (own[step] < own[step - 1]) {
        return false;
      }
    }
    return isSlowBeside(fastest)
        ? own.length < SLOW || within(own, other) > 0
        : Shares.isHalfOrMore(within(own, other), own.length)
            && Shares.isHalfOrMore(within(other, own), other.length);
  }

  private static long within(double[] times, double[] span) {
    return Arrays.stream(times).filter(t -> t >= span[0] && t <= span[span.length - 1]).count();
  }

  private boolean isSlowBeside(SensorSignal fastest) {
    return (long) SLOW * length() < fastest.length() || length() == 1;
  }

  /** Unless both have times, they are taken to begin and end together. */
  private double[] clockBeside(SensorSignal other) {
    if (times.length > 0 && other.times.length > 0) {
      return times;
    }
    double[] shares = new double[length()];
    Arrays.setAll(shares, step -> step / Math.max(1.0, length() - 1));
    return shares;
  }

  /** Resamples the labels of its steps to the steps of another sensor; a gap has an empty label. */
  List<String> labelsAt(SensorSignal fastest, List<String> labels) {
    float[] numbers = new float[length()];
    IntStream.range(0, length()).forEach(step -> numbers[step] = step);
    float[] near = new SensorSignal(channels, new float[][] {numbers}, times).at(fastest)[0];
    return IntStream.range(0, near.length)
        .mapToObj(step -> Float.isNaN(near[step]) ? "" : labels.get(Math.round(near[step])))
        .toList();
  }

  /** Resamples to the steps of another sensor. A slow one keeps each value until its next. */
  float[][] at(SensorSignal fastest) {
    double[] own = clockBeside(fastest);
    double[] wanted = fastest.clockBeside(this);
    boolean slow = isSlowBeside(fastest);
    int last = own.length - 1;
    double reach = MAX_MISSING * (own[last] - own[0]) / Math.max(1, last);
    float[][] result = new float[values.length][wanted.length];
    for (int step = 0, before = 0; step < wanted.length; step++) {
      double time = wanted[step];
      while (before < last && own[before + 1] <= time) {
        before++;
      }
      int after = slow || before == last || time <= own[before] ? before : before + 1;
      double share = after == before ? 0 : (time - own[before]) / (own[after] - own[before]);
      boolean gap =
          !slow && Math.min(Math.abs(time - own[before]), Math.abs(own[after] - time)) > reach;
      for (int channel = 0; channel < values.length; channel++) {
        float[] read = values[channel];
        result[channel][step] =
            gap ? Float.NaN : (float) (read[before] + share * (read[after] - read[before]));
      }
    }
    return result;
  }
}
