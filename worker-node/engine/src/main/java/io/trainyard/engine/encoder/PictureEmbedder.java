package io.trainyard.engine.encoder;

import io.trainyard.data.item.ItemContent;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.List;

/** Encodes one picture at a time, which fills the processor and fits its cache. */
final class PictureEmbedder implements Embedder {
  private final EncoderSession session;
  private final int pictureSize;

  /** Direct, or ONNX Runtime would leave a copy of each picture to the garbage collector. */
  private final FloatBuffer pixels;

  PictureEmbedder(EncoderSession session, int pictureSize) {
    this.session = session;
    this.pictureSize = pictureSize;
    this.pixels =
        ByteBuffer.allocateDirect(pictureSize * Float.BYTES)
            .order(ByteOrder.nativeOrder())
            .asFloatBuffer();
  }

  @Override
  public float[][] embed(List<ItemContent> items) {
    return items.stream().map(item -> embed(item.numbers())).toArray(float[][]::new);
  }

  private float[] embed(float[] picture) {
    if (picture.length != pictureSize) {
      throw new IllegalArgumentException(
          "a picture has " + pictureSize + " numbers, not " + picture.length);
    }
    return session.run(pixels.clear().put(picture).flip(), 1, pictureSize)[0];
  }

  @Override
  public void close() {
    session.close();
  }
}
