package io.trainyard.simd;

import java.util.Arrays;

/**
 * Repeats each input, like PyTorch's {@code repeat_interleave}: (batch, inputSize) becomes (batch,
 * inputSize * repeats). It computes no gradInput, so it can only be the first layer.
 */
final class RepeatLayer implements Layer {
  private final int inputSize;
  private final int repeats;
  private final Matrix output = new Matrix();

  RepeatLayer(int inputSize, int repeats) {
    this.inputSize = inputSize;
    this.repeats = repeats;
  }

  @Override
  public int outputSize() {
    return inputSize * repeats;
  }

  @Override
  public long heapFloats(int batchSize) {
    return (long) batchSize * outputSize();
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    output.reserve(pass.batchSize(), outputSize());
    for (int item = 0; item < pass.batchSize(); item++) {
      float[] source = input.row(item);
      float[] repeated = output.row(item);
      for (int i = 0; i < inputSize; i++) {
        Arrays.fill(repeated, i * repeats, (i + 1) * repeats, source[i]);
      }
    }
    return output;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    return gradOutput;
  }
}
