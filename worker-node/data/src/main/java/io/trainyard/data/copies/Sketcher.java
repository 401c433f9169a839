package io.trainyard.data.copies;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.ToDoubleFunction;
import org.apache.commons.io.function.IOSupplier;

/**
 * Reduces items of one kind to sketches: short vectors of length 1 that change little in a copy.
 * Thread-safe.
 */
public interface Sketcher {
  /** Returns all zeros for an item without content, which is then similar to no other. */
  float[] sketch(ByteBuffer item);

  /** Returns the position of a sketch in the search for neighbours. */
  default float[] place(float[] sketch) {
    return sketch;
  }

  /** Returns a similarity of at most 1, which equal sketches have. */
  default float similarity(float[] first, float[] second) {
    return UnitVectors.dot(first, second);
  }

  /** A slower and better measure of the similarity to one item, for its few candidates. */
  default ToDoubleFunction<float[]> closeSimilarityTo(float[] sketch, IOSupplier<ByteBuffer> item)
      throws IOException {
    return other -> similarity(sketch, other);
  }
}
