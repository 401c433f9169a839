package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.augmentation.MirrorSymmetry;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.loading.CachedChunkSource;
import io.trainyard.node.dataset.stored.NewDatasetItems;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/**
 * Tests the first training pictures for {@link MirrorSymmetry}. An upload gets the same answer as
 * the dataset that it becomes. Blocking; safe for use by any thread.
 */
final class MirrorSymmetryCheck {
  private static final int MAX_BYTES = 20_000_000;

  private final BlobCache cache;

  /** The id of a dataset is a hash of its content, so an answer stays true. */
  private final Map<String, Boolean> answers = new ConcurrentHashMap<>();

  MirrorSymmetryCheck(BlobCache cache) {
    this.cache = cache;
  }

  boolean ofStored(String id, DatasetManifest manifest) {
    Boolean known = answers.get(id);
    boolean symmetric = known == null ? read(manifest) : known;
    answers.put(id, symmetric);
    return symmetric;
  }

  private boolean read(DatasetManifest manifest) {
    ItemShape shape = new ItemShape(manifest.itemShape());
    MirrorSymmetry symmetry = new MirrorSymmetry(shape);
    CachedChunkSource chunks = CachedChunkSource.of(manifest, Split.TRAINING, cache);
    int left = sampleSize(shape, manifest.classes());
    for (int number = 0; number < chunks.chunks() && left > 0; number++) {
      Chunk chunk = chunks.get(number);
      for (int item = 0; item < chunk.items() && left > 0; item++, left--) {
        symmetry.add(chunk.item(item).array(), chunk.label(item));
      }
    }
    return symmetry.holds();
  }

  static boolean ofUpload(NewDatasetItems upload) {
    IndexedItems items = upload.training();
    MirrorSymmetry symmetry = new MirrorSymmetry(items.itemShape());
    ByteBuffer picture = ByteBuffer.allocate(items.itemBytes());
    LongStream order = upload.indices(Split.TRAINING);
    try {
      for (long index : order.limit(sampleSize(items.itemShape(), items.classes())).toArray()) {
        items.read(index, picture.clear());
        symmetry.add(picture.array(), items.label(index));
      }
    } catch (IOException e) {
      throw new TrainyardException(ErrorCode.INTERNAL, "The upload cannot be read.", e);
    }
    return symmetry.holds();
  }

  private static int sampleSize(ItemShape shape, int classes) {
    return (int) Math.min(MirrorSymmetry.sampleSize(classes), MAX_BYTES / shape.size());
  }
}
