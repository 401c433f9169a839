package io.trainyard.simd.convolution;

import static io.trainyard.simd.convolution.Conv2dMaxPoolRelu.NO_ARGMAX;

import io.trainyard.simd.AlignedFloats;
import java.util.Arrays;

/**
 * Computes gradInput of a {@link Conv2dMaxPoolRelu} for one item. For each window and filter, the
 * patch that had the maximum gets {@code gradOutput[window, filter] * weight[filter]}. Not
 * thread-safe.
 */
final class Conv2dGradInput {
  private final int outChannels;
  private final int[] windowStarts;
  private final int[] patchStarts;
  private final PaddedFilterWeights weights;
  private final AlignedFloats sums = new AlignedFloats();

  /**
   * For each patch of a window, the filters whose maximum it had. A fifth list takes the filters
   * with {@code NO_ARGMAX}, which saves a branch.
   */
  private final WeightedPatches[] filtersByArgmax = new WeightedPatches[NO_ARGMAX + 1];

  private final int[] counts = new int[NO_ARGMAX + 1];

  Conv2dGradInput(Conv2dShape shape) {
    this.outChannels = shape.outChannels();
    this.windowStarts = shape.windowStarts();
    this.patchStarts = shape.patchStarts();
    this.weights = new PaddedFilterWeights(shape);
    int rowStride = weights.rowStride();
    Arrays.setAll(
        filtersByArgmax,
        i -> new WeightedPatches(outChannels, rowStride, rowStride, shape.inputRowSize()));
  }

  void load(float[] parameters, int from) {
    weights.copyFrom(parameters, from);
  }

  /**
   * Overwrites gradInput, of shape (height, width, inChannels).
   *
   * @param argmax comes from {@link Conv2dMaxPoolRelu#forward}
   * @param gradOutput has the shape (windowCount, outChannels)
   */
  void backward(float[] argmax, float[] gradOutput, float[] gradInput) {
    sums.clear(gradInput.length);
    int filterStride = weights.start(1);
    for (int window = 0; window < windowStarts.length; window++) {
      Arrays.fill(counts, 0);
      for (int filter = 0, i = window * outChannels; filter < outChannels; filter++, i++) {
        int maxPatch = (int) argmax[i];
        int position = counts[maxPatch]++;
        filtersByArgmax[maxPatch].starts[position] = filter * filterStride;
        filtersByArgmax[maxPatch].factors[position] = gradOutput[i];
      }
      for (int patch = 0; patch < patchStarts.length; patch++) {
        int start = windowStarts[window] + patchStarts[patch];
        filtersByArgmax[patch].addTo(
            sums.array, sums.origin + start, weights.values(), counts[patch]);
      }
    }
    System.arraycopy(sums.array, sums.origin, gradInput, 0, gradInput.length);
  }
}
