package io.trainyard.data.kind;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ItemShape;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * An item as a dataset stores it, without its label.
 *
 * @param numbers bytes or floats, as its kind of data stores them
 */
public record StoredItem(ItemShape shape, ByteBuffer numbers, List<String> texts) {
  public static StoredItem of(Chunk chunk, int index, DatasetManifest manifest) {
    return new StoredItem(
        new ItemShape(manifest.itemShape()), chunk.item(index), chunk.texts(index));
  }

  public float[] floats() {
    float[] floats = new float[shape.size()];
    numbers.asFloatBuffer().get(floats);
    return floats;
  }
}
