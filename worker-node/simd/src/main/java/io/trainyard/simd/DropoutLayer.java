package io.trainyard.simd;

import java.util.SplittableRandom;

/**
 * While the network learns, sets random inputs to zero and scales up the others. The choice depends
 * only on the seed and the place of a number in the batch, so the backward pass repeats it.
 */
final class DropoutLayer implements Layer {
  private final int numbers;
  private final double kept;
  private final int layer;
  private final Matrix output = new Matrix();

  /**
   * @param kept the share of the inputs that stay
   * @param layer its number in the network
   */
  DropoutLayer(int numbers, double kept, int layer) {
    this.numbers = numbers;
    this.kept = kept;
    this.layer = layer;
  }

  @Override
  public int outputSize() {
    return numbers;
  }

  @Override
  public long heapFloats(int items) {
    return (long) items * numbers;
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    return pass.training() ? drop(input, output.reserve(pass.batchSize(), numbers), pass) : input;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    return drop(error, error, pass);
  }

  private Matrix drop(Matrix source, Matrix destination, Pass pass) {
    long seed = pass.seed() + ((long) layer << Integer.SIZE) + pass.firstItem();
    pass.forEachItem(
        8L * numbers,
        item ->
            drop(
                source.row(item),
                destination.row(item),
                new SplittableRandom(seed + pass.forwardRow(item))));
    return destination;
  }

  private void drop(float[] source, float[] destination, SplittableRandom random) {
    // A look-up instead of a condition, which the processor could not predict.
    float[] factors = {0, (float) (1 / kept)};
    long limit = (long) (kept * (1L << Integer.SIZE));
    for (int i = 0; i < numbers; i++) {
      long below = (Integer.toUnsignedLong(random.nextInt()) - limit) >>> 63;
      destination[i] = source[i] * factors[(int) below];
    }
  }
}
