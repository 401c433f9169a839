package io.trainyard.simd;

import java.util.Arrays;

/** Puts several copies of each input side by side. Can only be the first layer. */
final class RepeatLayer implements Layer {
  private final int inputs;
  private final int copies;
  private final Matrix output = new Matrix();

  RepeatLayer(int inputs, int copies) {
    this.inputs = inputs;
    this.copies = copies;
  }

  @Override
  public int outputSize() {
    return inputs * copies;
  }

  @Override
  public long heapFloats(int items) {
    return (long) items * outputSize();
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    output.reserve(pass.batchSize(), outputSize());
    for (int item = 0; item < pass.batchSize(); item++) {
      float[] source = input.row(item);
      float[] repeated = output.row(item);
      for (int i = 0; i < inputs; i++) {
        Arrays.fill(repeated, i * copies, (i + 1) * copies, source[i]);
      }
    }
    return output;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    return error;
  }
}
