package io.trainyard.contract.dataset;

import java.util.ArrayList;
import java.util.List;

/**
 * A recording for display, in the units of its file.
 *
 * @param channels the names of its first channels, at most {@value #MAX_CHANNELS}
 * @param steps of the item
 * @param values for each of these channels, at most {@value #MAX_POINTS} evenly spaced points
 */
public record RecordingSample(List<String> channels, int steps, List<List<Float>> values) {
  public static final int MAX_CHANNELS = 6;
  public static final int MAX_POINTS = 240;

  public RecordingSample {
    channels = List.copyOf(channels);
    values = values.stream().map(List::copyOf).toList();
  }

  /** Shows a stored item. */
  public static RecordingSample of(SeriesPreparation preparation, float[] item) {
    List<Feature> shown = preparation.channels().stream().limit(MAX_CHANNELS).toList();
    int steps = preparation.steps();
    List<List<Float>> values = new ArrayList<>();
    for (int channel = 0; channel < shown.size(); channel++) {
      Feature scale = shown.get(channel);
      values.add(
          points(item, channel * steps, steps).stream()
              .map(point -> (float) scale.value(point))
              .toList());
    }
    return new RecordingSample(shown.stream().map(Feature::name).toList(), steps, values);
  }

  /** Keeps the lowest and the highest value of each stretch, so that no peak is lost. */
  private static List<Float> points(float[] item, int first, int steps) {
    int stretches = steps <= MAX_POINTS ? steps : MAX_POINTS / 2;
    List<Float> points = new ArrayList<>();
    for (long stretch = 0; stretch < stretches; stretch++) {
      int low = first + (int) (stretch * steps / stretches);
      int high = low;
      for (int at = low; at < first + (stretch + 1) * steps / stretches; at++) {
        low = item[at] < item[low] ? at : low;
        high = item[at] > item[high] ? at : high;
      }
      points.add(item[Math.min(low, high)]);
      if (stretches < steps) {
        points.add(item[Math.max(low, high)]);
      }
    }
    return points;
  }
}
