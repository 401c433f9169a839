package io.trainyard.simd;

import java.nio.FloatBuffer;

/**
 * Where the parameters of a layer are among those of its network. Layers read them for each pass,
 * so anybody may change them after {@link SimdNetwork#restoreOrder}.
 */
public record LayerParameters(FloatBuffer buffer, int offset) {
  /** The first layer needs no error of its input. */
  public boolean isFirstLayer() {
    return offset == 0;
  }

  /** Copies parameters, counted from the layer's first one. */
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
