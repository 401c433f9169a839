package io.trainyard.engine.encoder;

import io.trainyard.data.item.ItemContent;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.List;

/** Encodes one picture or recording at a time, which fills the processor and fits its cache. */
final class NumbersEmbedder implements Embedder {
  private final EncoderSession session;
  private final int itemSize;

  /** Direct, or ONNX Runtime would leave a copy of each item to the garbage collector. */
  private final FloatBuffer numbers;

  NumbersEmbedder(EncoderSession session, int itemSize) {
    this.session = session;
    this.itemSize = itemSize;
    this.numbers =
        ByteBuffer.allocateDirect(itemSize * Float.BYTES)
            .order(ByteOrder.nativeOrder())
            .asFloatBuffer();
  }

  @Override
  public float[][] embed(List<ItemContent> items) {
    return items.stream().map(item -> embed(item.numbers())).toArray(float[][]::new);
  }

  private float[] embed(float[] item) {
    if (item.length != itemSize) {
      throw new IllegalArgumentException(
          "an item has " + itemSize + " numbers, not " + item.length);
    }
    return session.run(numbers.clear().put(item).flip(), 1, itemSize)[0];
  }

  @Override
  public void close() {
    session.close();
  }
}
