package io.trainyard.simd.convolution;

import static io.trainyard.simd.convolution.Conv2dMaxPoolRelu.NO_WINNER;

import io.trainyard.simd.AlignedFloats;
import java.util.Arrays;

/**
 * The gradient of a convolution with many channels. Only the winner of each window has an error,
 * and only if the ReLU let it pass. That is about one patch in ten, and this class skips the
 * others. Not thread-safe.
 */
final class SparseConv2dGradWeight implements Conv2dGradWeight {
  private final Conv2dShape shape;
  private final int[] windowStarts;
  private final int[] patchStarts;
  private final PaddedFilterWeights weightGradient;
  private final float[] biasGradient;
  private final WeightedPatches winningPatches;
  private final AlignedFloats picture = new AlignedFloats();

  SparseConv2dGradWeight(Conv2dShape shape) {
    this.shape = shape;
    this.windowStarts = shape.windowStarts();
    this.patchStarts = Arrays.copyOf(shape.patchStarts(), NO_WINNER + 1);
    this.weightGradient = new PaddedFilterWeights(shape);
    this.biasGradient = new float[shape.outChannels()];
    int row = weightGradient.row();
    this.winningPatches = new WeightedPatches(shape.windowCount(), row, shape.inputRowSize(), row);
  }

  @Override
  public void clear() {
    weightGradient.clear();
    Arrays.fill(biasGradient, 0);
  }

  @Override
  public void add(float[] input, float[] winners, float[] outputError) {
    int filters = shape.outChannels();
    AlignedFloats sums = weightGradient.numbers();
    picture.copy(input, 0, input.length);
    for (int filter = 0; filter < filters; filter++) {
      int count = listWinners(winners, outputError, filter, filters);
      biasGradient[filter] += winningPatches.sumOfFactors(count);
      winningPatches.addTo(sums.array, sums.origin + weightGradient.start(filter), picture, count);
    }
  }

  private int listWinners(float[] winners, float[] outputError, int filter, int filters) {
    int count = 0;
    for (int window = 0, i = filter; window < windowStarts.length; window++, i += filters) {
      int winner = (int) winners[i];
      winningPatches.starts[count] = windowStarts[window] + patchStarts[winner];
      winningPatches.factors[count] = outputError[i];
      // Counts it unless it is NO_WINNER. The processor could not predict a condition.
      count += (winner - NO_WINNER) >>> 31;
    }
    return count;
  }

  @Override
  public void copyTo(float[] gradient, int to) {
    System.arraycopy(biasGradient, 0, gradient, to, biasGradient.length);
    weightGradient.copyTo(gradient, to);
  }
}
