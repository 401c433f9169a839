package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.RecordingSample;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.StoredItem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

final class RecordingSamples {
  private static final int OF_CLASS = 3;
  private static final int OF_NUMBER = 12;
  private static final int DIGITS = 4;

  private RecordingSamples() {}

  /**
   * Chooses a few items of each class, or some of a number, in the order of their labels.
   *
   * @param classes the number of classes, or 1 if the label is a number
   */
  static List<Integer> choose(double[] labels, int classes) {
    int each =
        classes == 1 ? OF_NUMBER : Math.max(1, Math.min(OF_CLASS, DataKind.MAX_SAMPLES / classes));
    int[] taken = new int[classes];
    InterleavedOrder order = new InterleavedOrder(labels.length);
    List<Integer> chosen = new ArrayList<>();
    for (int i = 0; i < labels.length && chosen.size() < DataKind.MAX_SAMPLES; i++) {
      int item = (int) order.indexAt(i);
      if (taken[classes == 1 ? 0 : (int) labels[item]]++ < each) {
        chosen.add(item);
      }
    }
    chosen.sort(Comparator.comparingDouble(item -> labels[item]));
    return chosen;
  }

  /** Makes a sample whose values are the range of each channel, for clients that cannot draw it. */
  static ItemSample of(String label, SeriesPreparation preparation, float[] item) {
    RecordingSample recording = RecordingSample.of(preparation, item);
    List<String> ranges =
        recording.values().stream()
            .map(
                points ->
                    Words.number(Collections.min(points), DIGITS)
                        + " to "
                        + Words.number(Collections.max(points), DIGITS))
            .toList();
    return ItemSample.ofRecording(label, ranges, recording);
  }

  static List<ItemSample> pick(
      IndexedItems items, SeriesPreparation preparation, List<String> classes) throws IOException {
    double[] labels = new double[(int) items.items()];
    for (int index = 0; index < labels.length; index++) {
      labels[index] = items.labelValues(index)[0];
    }
    LabelType type = LabelType.of(preparation, classes);
    List<ItemSample> samples = new ArrayList<>();
    for (int index : choose(labels, classes.size())) {
      String label = type.text(items.labelValues(index));
      ByteBuffer item = ByteBuffer.allocate(items.itemBytes());
      items.read(index, item);
      float[] values = new StoredItem(items.itemShape(), item.flip(), List.of()).floats();
      samples.add(of(label, preparation, values));
    }
    return samples;
  }
}
