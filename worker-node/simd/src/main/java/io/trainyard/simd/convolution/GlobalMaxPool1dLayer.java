package io.trainyard.simd.convolution;

import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.Matrix;

/**
 * Max pooling over all time steps: (batch, channels, length) becomes (batch, channels). The
 * backward pass gives each gradient to the first step that has the maximum.
 */
public final class GlobalMaxPool1dLayer implements Layer {
  private final int channels;
  private final int length;
  private final Matrix output = new Matrix();
  private final Matrix gradInput = new Matrix();
  private Matrix input = new Matrix();

  public GlobalMaxPool1dLayer(int channels, int length) {
    this.channels = channels;
    this.length = length;
  }

  @Override
  public int outputSize() {
    return channels;
  }

  @Override
  public long heapFloats(int batchSize) {
    return (long) batchSize * channels * (length + 1);
  }

  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    output.reserve(pass.batchSize(), channels);
    for (int item = 0; item < pass.batchSize(); item++) {
      for (int channel = 0; channel < channels; channel++) {
        output.row(item)[channel] = in.row(item)[argmax(in.row(item), channel)];
      }
    }
    return output;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    gradInput.clear(pass.batchSize(), channels * length);
    for (int item = 0; item < pass.batchSize(); item++) {
      for (int channel = 0; channel < channels; channel++) {
        gradInput.row(item)[argmax(input.row(pass.forwardRow(item)), channel)] =
            gradOutput.row(item)[channel];
      }
    }
    return gradInput;
  }

  private int argmax(float[] sequence, int channel) {
    int best = channel * length;
    for (int at = best + 1; at < (channel + 1) * length; at++) {
      if (sequence[at] > sequence[best]) {
        best = at;
      }
    }
    return best;
  }
}
