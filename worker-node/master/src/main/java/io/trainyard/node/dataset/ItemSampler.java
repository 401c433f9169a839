package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Picks sample items from all parts of a dataset, which may be sorted by class. */
public final class ItemSampler {

  private ItemSampler() {}

  public static List<ItemSample> pick(ParsedDataset dataset) throws IOException {
    DataKind kind = DataKinds.of(dataset);
    IndexedItems items = dataset.training();
    InterleavedOrder order = new InterleavedOrder(items.items());
    List<ItemSample> samples = new ArrayList<>();
    LabelType type = LabelType.of(dataset.preparation(), dataset.balance().names());
    for (long i = 0; i < Math.min(most(type), items.items()); i++) {
      long index = order.indexAt(i);
      ByteBuffer bytes = ByteBuffer.allocate(items.itemBytes());
      items.read(index, bytes);

      StoredItem item = new StoredItem(items.itemShape(), bytes.flip(), List.of());
      samples.add(sample(kind, type, items.labelValues(index), item, type.sampleSize().side()));
    }
    return samples;
  }

  static List<ItemSample> pick(Chunk chunk, DatasetManifest manifest) throws IOException {
    DataKind kind = DataKinds.of(manifest);
    List<ItemSample> samples = new ArrayList<>(kind.ownSamples());
    if (!samples.isEmpty()) {
      return samples;
    }
    List<Integer> chosen = kind.chooseSamples(chunk, manifest.classes());
    for (int i : chosen.subList(0, Math.min(chosen.size(), most(LabelType.of(manifest))))) {
      samples.add(sample(chunk, i, manifest));
    }
    return samples;
  }

  public static ItemSample sample(Chunk chunk, int index, DatasetManifest manifest)
      throws IOException {
    return sample(chunk, index, manifest, LabelType.of(manifest).sampleSize().side());
  }

  static ItemSample sample(Chunk chunk, int index, DatasetManifest manifest, int pictureSide)
      throws IOException {

    return sample(
        DataKinds.of(manifest),
        LabelType.of(manifest),
        chunk.labelOf(index),
        StoredItem.of(chunk, index, manifest),
        pictureSide);
  }

  private static ItemSample sample(
      DataKind kind, LabelType type, double[] label, StoredItem item, int side) throws IOException {
    return type.annotated(kind.sample(type.text(label), item, side), label);
  }

  private static int most(LabelType type) {
    return Math.min(type.sampleSize().count(), DataKind.MAX_SAMPLES);
  }
}
