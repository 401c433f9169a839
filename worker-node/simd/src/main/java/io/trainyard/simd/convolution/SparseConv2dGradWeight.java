package io.trainyard.simd.convolution;

import static io.trainyard.simd.convolution.Conv2dMaxPoolRelu.NO_ARGMAX;

import io.trainyard.simd.AlignedFloats;
import java.util.Arrays;

/**
 * Computes gradWeight for many input channels. Only the patch with the maximum of its window has a
 * gradient, and only if the ReLU let it pass. That is about one patch in ten, and this class skips
 * the others. Not thread-safe.
 */
final class SparseConv2dGradWeight implements Conv2dGradWeight {
  private final Conv2dShape shape;
  private final int[] windowStarts;
  private final int[] patchStarts;
  private final PaddedFilterWeights gradWeight;
  private final float[] gradBias;
  private final WeightedPatches maxPatches;
  private final AlignedFloats alignedInput = new AlignedFloats();

  SparseConv2dGradWeight(Conv2dShape shape) {
    this.shape = shape;
    this.windowStarts = shape.windowStarts();
    this.patchStarts = Arrays.copyOf(shape.patchStarts(), NO_ARGMAX + 1);
    this.gradWeight = new PaddedFilterWeights(shape);
    this.gradBias = new float[shape.outChannels()];
    int rowStride = gradWeight.rowStride();
    this.maxPatches =
        new WeightedPatches(shape.windowCount(), rowStride, shape.inputRowSize(), rowStride);
  }

  @Override
  public void clear() {
    gradWeight.clear();
    Arrays.fill(gradBias, 0);
  }

  @Override
  public void add(float[] input, float[] argmax, float[] gradOutput) {
    int outChannels = shape.outChannels();
    AlignedFloats sums = gradWeight.values();
    alignedInput.copy(input, 0, input.length);
    for (int filter = 0; filter < outChannels; filter++) {
      int count = listMaxPatches(argmax, gradOutput, filter, outChannels);
      gradBias[filter] += maxPatches.sumOfFactors(count);
      maxPatches.addTo(sums.array, sums.origin + gradWeight.start(filter), alignedInput, count);
    }
  }

  private int listMaxPatches(float[] argmax, float[] gradOutput, int filter, int outChannels) {
    int count = 0;
    for (int window = 0, i = filter; window < windowStarts.length; window++, i += outChannels) {
      int maxPatch = (int) argmax[i];
      maxPatches.starts[count] = windowStarts[window] + patchStarts[maxPatch];
      maxPatches.factors[count] = gradOutput[i];
      // This counts the patch unless it is NO_ARGMAX. The processor could not predict a branch.
      count += (maxPatch - NO_ARGMAX) >>> 31;
    }
    return count;
  }

  @Override
  public void copyTo(float[] gradient, int to) {
    System.arraycopy(gradBias, 0, gradient, to, gradBias.length);
    gradWeight.copyTo(gradient, to);
  }
}
