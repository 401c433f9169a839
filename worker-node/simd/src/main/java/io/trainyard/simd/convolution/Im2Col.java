package io.trainyard.simd.convolution;

/**
 * Turns a 1D convolution into a matrix product, by copying the input under each position of the
 * kernel into a row of its own. A sequence has the shape (inChannels, length), and a patch
 * (inChannels, kernelSize). The 2D convolutions need no such copies.
 */
final class Im2Col {
  private Im2Col() {}

  /** Copies the patch that begins at step {@code start} out of a sequence. */
  static void im2col(Conv1dLayer.Shape shape, float[] sequence, int start, float[] patch) {
    int length = shape.length();
    int kernelSize = shape.kernelSize();
    for (int channel = 0, end = shape.inChannels(); channel < end; channel++) {
      System.arraycopy(sequence, channel * length + start, patch, channel * kernelSize, kernelSize);
    }
  }

  /** Adds the gradient of a patch to that of its sequence. */
  static void col2im(Conv1dLayer.Shape shape, float[] gradPatch, int start, float[] gradSequence) {
    int length = shape.length();
    int kernelSize = shape.kernelSize();
    for (int channel = 0, end = shape.inChannels(); channel < end; channel++) {
      for (int i = 0; i < kernelSize; i++) {
        gradSequence[channel * length + start + i] += gradPatch[channel * kernelSize + i];
      }
    }
  }
}
