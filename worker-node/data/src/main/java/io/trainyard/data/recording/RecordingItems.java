package io.trainyard.data.recording;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.staging.StagedItemSource;
import io.trainyard.data.staging.StagedItems;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Brings staged recordings into their stored form: standardised for each channel. */
final class RecordingItems {
  private RecordingItems() {}

  static IndexedItems of(StagedItems staged, SeriesPreparation preparation) {
    int channels = preparation.channels().size();
    StagedItemSource.Encoder standardise =
        (item, into) -> {
          for (float value : preparation.item(values(item, channels, preparation.steps()))) {
            into.putFloat(value);
          }
        };
    ItemShape shape = new ItemShape(preparation.itemShape());
    return new StagedItemSource(staged, shape, NumberFormat.FLOAT, TextSlots.NONE, standardise);
  }

  /** The mean and the deviation of each channel in the training split (Welford, 1962). */
  static List<Feature> scales(
      StagedItems staged, SplitAssignment splits, List<String> names, int steps)
      throws IOException {
    double[] means = new double[names.size()];
    double[] squares = new double[names.size()];
    long seen = 0;
    for (long index = 0; index < staged.items(); index++) {
      if (splits.splitOf(index) == Split.TRAINING) {
        double[][] values = values(staged.get(index), names.size(), steps);
        for (int channel = 0; channel < means.length; channel++) {
          for (int step = 0; step < steps; step++) {
            double distance = values[channel][step] - means[channel];
            means[channel] += distance / (seen + step + 1);
            squares[channel] += distance * (values[channel][step] - means[channel]);
          }
        }
        seen += steps;
      }
    }
    long count = seen;
    return IntStream.range(0, means.length)
        .mapToObj(
            i ->
                new Feature(
                    names.get(i), means[i], squares[i] > 0 ? Math.sqrt(squares[i] / count) : 1))
        .toList();
  }

  private static double[][] values(ByteBuffer item, int channels, int steps) {
    double[][] values = new double[channels][steps];
    for (double[] channel : values) {
      Arrays.setAll(channel, step -> item.getFloat());
    }
    return values;
  }
}
