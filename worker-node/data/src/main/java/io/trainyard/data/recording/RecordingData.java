package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.RecordingSample;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.StoredItem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

public record RecordingData(SeriesPreparation recordings) implements DataKind {

  private static final int SAMPLES_OF_CLASS = 3;
  private static final int SAMPLES_OF_NUMBER = 12;
  private static final int DIGITS = 4;

  @Override
  public DatasetKind kind() {
    return DatasetKind.SERIES;
  }

  @Override
  public List<String> columns() {
    return recordings.channelNames();
  }

  @Override
  public List<Integer> chooseSamples(Chunk chunk, int classes) {
    return chooseByLabel(
        IntStream.range(0, chunk.items()).mapToDouble(i -> chunk.labelValue(i, 0)).toArray(),
        classes);
  }

  @Override
  public Optional<String> importFault(DatasetManifest manifest) {
    return recordings.itemShape().equals(manifest.itemShape())
            && manifest.numberFormat() == NumberFormat.FLOAT
        ? Optional.empty()
        : Optional.of("its items do not fit its recordings");
  }

  @Override
  public ItemPreparer preparer(ItemShape shape) {
    return new RecordingItemPreparer(recordings);
  }

  /**
   * Chooses a few items of each class, or some of a number, in the order of their labels.
   *
   * @param classes the number of classes, or 1 if the label is a number
   */
  private static List<Integer> chooseByLabel(double[] labels, int classes) {
    int each =
        classes == 1
            ? SAMPLES_OF_NUMBER
            : Math.max(1, Math.min(SAMPLES_OF_CLASS, MAX_SAMPLES / classes));
    int[] taken = new int[classes];
    InterleavedOrder order = new InterleavedOrder(labels.length);
    List<Integer> chosen = new ArrayList<>();
    for (int i = 0; i < labels.length && chosen.size() < MAX_SAMPLES; i++) {
      int item = (int) order.indexAt(i);
      if (taken[classes == 1 ? 0 : (int) labels[item]]++ < each) {
        chosen.add(item);
      }
    }
    chosen.sort(Comparator.comparingDouble(item -> labels[item]));
    return chosen;
  }

  /** Makes a sample whose values are the range of each channel, for clients that cannot draw it. */
  @Override
  public ItemSample sample(String label, StoredItem item, int pictureSide) {
    RecordingSample recording = RecordingSample.of(recordings, item.floats());
    List<String> ranges =
        recording.values().stream()
            .map(points ->
                Words.number(Collections.min(points), DIGITS)
                    + " to "
                    + Words.number(Collections.max(points), DIGITS))
            .toList();
    return ItemSample.ofRecording(label, ranges, recording);
  }

  List<ItemSample> samples(IndexedItems items, List<String> classes) throws IOException {
    double[] labels = new double[(int) items.items()];
    for (int index = 0; index < labels.length; index++) {
      labels[index] = items.labelValues(index)[0];
    }
    LabelType type = LabelType.of(recordings, classes);
    List<ItemSample> samples = new ArrayList<>();
    for (int index : chooseByLabel(labels, classes.size())) {
      String label = type.text(items.labelValues(index));
      ByteBuffer item = ByteBuffer.wrap(items.bytesOf(index));
      samples.add(sample(label, new StoredItem(items.itemShape(), item, List.of()), 0));
    }
    return samples;
  }
}
