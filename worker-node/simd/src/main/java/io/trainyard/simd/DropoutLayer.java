package io.trainyard.simd;

import java.util.SplittableRandom;

/**
 * Inverted dropout on a matrix of shape (batch, size). In training, {@code output = input * mask /
 * keepProbability}; otherwise the input passes unchanged. The mask depends only on the seed, the
 * layer and the position in the batch, so the backward pass draws it again instead of storing it.
 */
final class DropoutLayer implements Layer {
  private final int size;
  private final double keepProbability;
  private final int layerIndex;
  private final Matrix output = new Matrix();

  DropoutLayer(int size, double keepProbability, int layerIndex) {
    this.size = size;
    this.keepProbability = keepProbability;
    this.layerIndex = layerIndex;
  }

  @Override
  public int outputSize() {
    return size;
  }

  @Override
  public long heapFloats(int batchSize) {
    return (long) batchSize * size;
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    return pass.training() ? applyMask(input, output.reserve(pass.batchSize(), size), pass) : input;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    return applyMask(gradOutput, gradOutput, pass);
  }

  private Matrix applyMask(Matrix source, Matrix destination, Pass pass) {
    long seed = pass.seed() + ((long) layerIndex << Integer.SIZE) + pass.firstItem();
    pass.forEachItem(
        8L * size,
        item ->
            applyMask(
                source.row(item),
                destination.row(item),
                new SplittableRandom(seed + pass.forwardRow(item))));
    return destination;
  }

  private void applyMask(float[] source, float[] destination, SplittableRandom random) {
    // A look-up replaces a branch, which the processor could not predict.
    float[] factors = {0, (float) (1 / keepProbability)};
    long keepThreshold = (long) (keepProbability * (1L << Integer.SIZE));
    for (int i = 0; i < size; i++) {
      long keep = (Integer.toUnsignedLong(random.nextInt()) - keepThreshold) >>> 63;
      destination[i] = source[i] * factors[(int) keep];
    }
  }
}
