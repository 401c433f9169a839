package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Picks sample items from all parts of a dataset, which may be sorted by class. */
public final class ItemSampler {
  private static final int PICTURE_SIDE = 64;

  private ItemSampler() {}

  public static List<ItemSample> pick(ParsedDataset dataset) throws IOException {
    DataKind kind = DataKinds.of(dataset);
    IndexedItems items = dataset.training();
    InterleavedOrder order = new InterleavedOrder(items.items());
    List<ItemSample> samples = new ArrayList<>();
    for (long i = 0; i < Math.min(DataKind.MAX_SAMPLES, items.items()); i++) {
      long index = order.indexAt(i);
      ByteBuffer bytes = ByteBuffer.allocate(items.itemBytes());
      items.read(index, bytes);
      String label =
          LabelType.of(dataset.preparation(), dataset.balance().names())
              .text(items.labelValues(index));
      StoredItem item = new StoredItem(items.itemShape(), bytes.flip(), List.of());
      samples.add(kind.sample(label, item, PICTURE_SIDE));
    }
    return samples;
  }

  static List<ItemSample> pick(Chunk chunk, DatasetManifest manifest) throws IOException {
    DataKind kind = DataKinds.of(manifest);
    List<ItemSample> samples = new ArrayList<>(kind.ownSamples());
    if (!samples.isEmpty()) {
      return samples;
    }
    for (int i : kind.chooseSamples(chunk, manifest.classes())) {
      samples.add(sample(chunk, i, manifest));
    }
    return samples;
  }

  public static ItemSample sample(Chunk chunk, int index, DatasetManifest manifest)
      throws IOException {
    return sample(chunk, index, manifest, PICTURE_SIDE);
  }

  static ItemSample sample(Chunk chunk, int index, DatasetManifest manifest, int pictureSide)
      throws IOException {
    double[] values =
        IntStream.range(0, LabelCodec.of(manifest).values())
            .mapToDouble(value -> chunk.labelValue(index, value))
            .toArray();
    String label = LabelType.of(manifest).text(values);
    return DataKinds.of(manifest).sample(label, StoredItem.of(chunk, index, manifest), pictureSide);
  }
}
