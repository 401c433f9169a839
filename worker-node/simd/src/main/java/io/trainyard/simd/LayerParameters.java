package io.trainyard.simd;

import java.nio.FloatBuffer;

/**
 * Where the parameters of a layer are among those of its network. Layers read them for each pass,
 * so anybody may change them after {@link SimdNetwork#restoreOrder}.
 */
public record LayerParameters(FloatBuffer network, int first) {
  /** The first layer needs no error of its input. */
  boolean ofFirstLayer() {
    return first == 0;
  }

  /** Copies parameters, counted from the layer's first one. */
  public void read(int parameter, float[] destination, int to, int length) {
    // For a short row, the buffer's own checks take longer than the copy.
    if (network.hasArray()) {
      System.arraycopy(
          network.array(), network.arrayOffset() + first + parameter, destination, to, length);
    } else {
      network.get(first + parameter, destination, to, length);
    }
  }
}
