package io.trainyard.data.recording;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.StagedItems;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Staged recordings as they are stored: standardised, and with the level of a number. Thread-safe.
 */
record RecordingItems(StagedItems staged, SeriesPreparation preparation) implements IndexedItems {
  /** The mean and the deviation of each channel in the training split. */
  static List<Feature> scales(
      StagedItems staged, SplitAssignment splits, List<String> names, int steps)
      throws IOException {
    double[] means = new double[names.size()];
    double[] squares = new double[names.size()];
    long seen = 0;
    for (long index = 0; index < staged.items(); index++) {
      if (splits.splitOf(index) == Split.TRAINING) {
        double[][] values = values(staged, index, names.size(), steps);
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

  private static double[][] values(StagedItems staged, long index, int channels, int steps)
      throws IOException {
    ByteBuffer item = ByteBuffer.allocate(staged.itemBytes());
    staged.read(index, item);
    item.flip();
    double[][] values = new double[channels][steps];
    for (double[] channel : values) {
      Arrays.setAll(channel, step -> item.getFloat());
    }
    return values;
  }

  @Override
  public long items() {
    return staged.items();
  }

  @Override
  public ItemShape itemShape() {
    return new ItemShape(preparation.itemShape());
  }

  @Override
  public NumberFormat format() {
    return NumberFormat.FLOAT;
  }

  @Override
  public int classes() {
    return staged.classes();
  }

  @Override
  public void read(long index, ByteBuffer into) throws IOException {
    for (float value : item(index)) {
      into.putFloat(value);
    }
  }

  float[] item(long index) throws IOException {
    return preparation.item(
        values(staged, index, preparation.channels().size(), preparation.steps()));
  }

  @Override
  public int label(long index) {
    return staged.label(index);
  }

  @Override
  public LabelCodec labelCodec() {
    return preparation.numberLabel() == null
        ? IndexedItems.super.labelCodec()
        : new LabelCodec.Floats(1);
  }

  @Override
  public double[] labelValues(long index) throws IOException {
    return new double[] {
      preparation.numberLabel() == null ? label(index) : staged.lastDouble(index)
    };
  }
}
