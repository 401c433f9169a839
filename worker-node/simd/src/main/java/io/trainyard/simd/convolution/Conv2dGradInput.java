package io.trainyard.simd.convolution;

import static io.trainyard.simd.convolution.Conv2dMaxPoolRelu.NO_WINNER;

import io.trainyard.simd.AlignedFloats;
import java.util.Arrays;

/**
 * Computes the error of a convolution's input. Each patch gets the weights of the filters for which
 * it won, multiplied by their errors. Not thread-safe.
 */
final class Conv2dGradInput {
  private final int filters;
  private final int[] windowStarts;
  private final int[] patchStarts;
  private final PaddedFilterWeights weights;
  private final AlignedFloats sums = new AlignedFloats();

  /** One list for each winner. The last takes the filters without one, which saves a condition. */
  private final WeightedPatches[] filtersOfWinner = new WeightedPatches[NO_WINNER + 1];

  private final int[] counts = new int[NO_WINNER + 1];

  Conv2dGradInput(Conv2dShape shape) {
    this.filters = shape.outChannels();
    this.windowStarts = shape.windowStarts();
    this.patchStarts = shape.patchStarts();
    this.weights = new PaddedFilterWeights(shape);
    int row = weights.row();
    Arrays.setAll(
        filtersOfWinner, i -> new WeightedPatches(filters, row, row, shape.inputRowSize()));
  }

  void load(float[] parameters, int from) {
    weights.copyFrom(parameters, from);
  }

  /**
   * Computes the error of one item.
   *
   * @param winners from {@link Conv2dMaxPoolRelu#forward}
   */
  void backward(float[] winners, float[] outputError, float[] inputError) {
    sums.clear(inputError.length);
    int filterDistance = weights.start(1);
    for (int window = 0; window < windowStarts.length; window++) {
      Arrays.fill(counts, 0);
      for (int filter = 0, i = window * filters; filter < filters; filter++, i++) {
        int winner = (int) winners[i];
        int place = counts[winner]++;
        filtersOfWinner[winner].starts[place] = filter * filterDistance;
        filtersOfWinner[winner].factors[place] = outputError[i];
      }
      for (int patch = 0; patch < patchStarts.length; patch++) {
        int start = windowStarts[window] + patchStarts[patch];
        filtersOfWinner[patch].addTo(
            sums.array, sums.origin + start, weights.numbers(), counts[patch]);
      }
    }
    System.arraycopy(sums.array, sums.origin, inputError, 0, inputError.length);
  }
}
