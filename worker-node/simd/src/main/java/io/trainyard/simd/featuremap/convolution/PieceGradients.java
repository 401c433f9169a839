package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.PANEL;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.featuremap.FeatureMap;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import jdk.incubator.vector.FloatVector;
import org.jspecify.annotations.Nullable;

/**
 * The gradient of a convolution's parameters, as one sum for each piece of a micro-batch. The sums
 * run over all micro-batches of a batch, so that they are converted to filters only once.
 */
final class PieceGradients {
  private final BlockedMatrices.Layout layout;
  private final AlignedFloats[] memory;

  /** An entry is null until its piece has had items in this batch. */
  private final @Nullable BlockedMatrices[] weights;

  private final float[][] biases;

  PieceGradients(int pieces, BlockedMatrices.Layout layout) {
    this.layout = layout;
    this.memory = Stream.generate(AlignedFloats::new).limit(pieces).toArray(AlignedFloats[]::new);
    this.weights = new BlockedMatrices[pieces];
    this.biases = new float[pieces][Matrix.roundUp(layout.columns(), FeatureMap.BLOCK)];
  }

  void startBatch() {
    Arrays.fill(weights, null);
    Stream.of(biases).forEach(bias -> Arrays.fill(bias, 0));
  }

  BlockedMatrices ofWeights(int piece) {
    BlockedMatrices sum = weights[piece];
    if (sum == null) {
      sum = layout.in(memory[piece]);
      Elementwise.zero(sum.array(), sum.origin(), layout.size());
      weights[piece] = sum;
    }
    return sum;
  }

  /** Adds the first rows of one point. */
  void addToBiases(int piece, BlockedMatrices gradOutputs, int point, int rows) {
    float[] source = gradOutputs.array();
    for (int column = 0; column < biases[piece].length; column += LANES) {
      int from = gradOutputs.origin() + gradOutputs.layout().index(point, column);
      FloatVector sum = FloatVector.zero(FLOATS);
      for (int row = 0; row < rows; row++) {
        sum = sum.add(FloatVector.fromArray(FLOATS, source, from + row * PANEL));
      }
      sum.add(FloatVector.fromArray(FLOATS, biases[piece], column))
          .intoArray(biases[piece], column);
    }
  }

  List<BlockedMatrices> weightParts() {
    return Stream.of(weights).filter(Objects::nonNull).toList();
  }

  float[] sumOfBiases() {
    for (int piece = 1; piece < biases.length; piece++) {
      Elementwise.add(biases[piece], biases[0], 0, biases[0].length);
    }
    return biases[0];
  }
}
