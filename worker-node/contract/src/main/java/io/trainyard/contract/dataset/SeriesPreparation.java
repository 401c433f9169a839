package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a recording becomes an item of channels x steps floats, one channel after the other. Gaps are
 * interpolated, each channel is stretched linearly to the steps, with its first and last value at
 * the ends, and then standardised.
 *
 * @param channels their names, with the mean and deviation of the training split
 * @param source how the recordings were written, which is how new ones are expected first
 * @param numberLabel set if the label is a number, which counts as one class with the name of its
 *     column
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SeriesPreparation(
    List<Feature> channels, int steps, SeriesSource source, @Nullable NumberLabel numberLabel)
    implements Preparation {
  /** Shorter recordings are stretched, so that a convolution of this length fits. */
  public static final int MIN_STEPS = 9;

  public static final int MAX_STEPS = 100_000;
  public static final int MAX_CHANNELS = 1_000;

  /** The most values of one recording, in all its channels. */
  public static final int MAX_VALUES = 1_000_000;

  /** Standardised values are clipped to this size, so that sums of them stay finite. */
  public static final float MAX_STANDARDISED = 1e6f;

  public SeriesPreparation {
    channels = List.copyOf(channels);
    if (channels.isEmpty() || steps < MIN_STEPS || (long) steps * channels.size() > MAX_VALUES) {
      throw new IllegalArgumentException(
          "recordings of " + channels.size() + " channels and " + steps + " steps are impossible");
    }
  }

  public List<String> channelNames() {
    return channels.stream().map(Feature::name).toList();
  }

  public List<Integer> itemShape() {
    return List.of(channels.size(), steps);
  }

  /**
   * Makes an item.
   *
   * @param recording the values of each channel, without gaps. An empty channel gets its mean
   */
  public float[] item(double[][] recording) {
    float[] item = new float[channels.size() * steps];
    for (int channel = 0; channel < channels.size(); channel++) {
      double[] values = recording[channel];
      for (int step = 0; values.length > 0 && step < steps; step++) {
        float value = channels.get(channel).standardised(stretched(values, step, steps));
        item[channel * steps + step] =
            Math.max(-MAX_STANDARDISED, Math.min(MAX_STANDARDISED, value));
      }
    }
    return item;
  }

  /** The value at a step of a channel that is stretched to so many steps. */
  public static double stretched(double[] values, int step, int steps) {
    double at = (double) step * (values.length - 1) / (steps - 1);
    int before = (int) at;
    return at == before
        ? values[before]
        : values[before] + (at - before) * (values[before + 1] - values[before]);
  }

  @Override
  public boolean leavesOut(String column) {
    return column.equals(source.idColumn());
  }

  @Override
  public FolderUse folderUse() {
    return FolderUse.WHOLE;
  }

  @Override
  public Set<String> timeColumns() {
    return Set.of("from", "to");
  }

  @Override
  public Preparation withNumberLabel(NumberLabel scale) {
    return new SeriesPreparation(channels, steps, source, scale);
  }
}
