package io.trainyard.simd;

import java.nio.FloatBuffer;

/**
 * The position of a layer's parameters among those of its network. Layers read them anew in each
 * pass, so other code may change them after {@link SimdNetwork#restoreOrder}.
 *
 * @param buffer the parameters of the whole network
 * @param offset the index of the layer's first parameter
 */
public record LayerParameters(FloatBuffer buffer, int offset) {
  /** Returns whether no earlier layer has parameters, so that gradInput is not needed. */
  public boolean isFirstLayer() {
    return offset == 0;
  }

  /** Copies parameters. The index counts from the layer's first parameter. */
  public void read(int index, float[] destination, int to, int length) {
    // For a short row, the buffer's own checks take longer than the copy.
    if (buffer.hasArray()) {
      System.arraycopy(
          buffer.array(), buffer.arrayOffset() + offset + index, destination, to, length);
    } else {
      buffer.get(offset + index, destination, to, length);
    }
  }
}
