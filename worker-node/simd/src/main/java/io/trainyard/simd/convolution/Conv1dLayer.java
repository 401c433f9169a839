package io.trainyard.simd.convolution;

import io.trainyard.simd.DenseLayer;
import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.LayerParameters;
import io.trainyard.simd.Matrix;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A strided convolution over time without padding, followed by ReLU. {@link Im2Col} turns it into a
 * {@link DenseLayer} whose items are the patches under the kernel.
 *
 * <pre>
 * input (batch, inChannels, length)   output (batch, outChannels, outputLength)
 *
 * output[o, t] = relu(bias[o] + the sum over c, k of weight[k, c, o] * input[c, t * stride + k])
 * </pre>
 *
 * <p>The parameters are the bias (outChannels), followed by the weight (kernelSize, inChannels,
 * outChannels).
 */
public final class Conv1dLayer implements Layer {
  private final Shape shape;
  private final boolean needsGradInput;
  private final DenseLayer dense;
  private final LayerParameters parameters;
  private final int denseOffset;

  /** Holds the parameters in the forward pass, and their gradient in the backward pass. */
  private final float[] values;

  /** For each parameter of the dense layer, its index in {@link #values}. */
  private final int[] parameterIndices;

  private final FloatBuffer denseParameters;

  private final Matrix patches = new Matrix();
  private final Matrix gradDenseOutput = new Matrix();
  private final Matrix output = new Matrix();
  private final Matrix gradInput = new Matrix();

  public record Shape(int inChannels, int length, int outChannels, int kernelSize, int stride) {
    public int outputLength() {
      return (length - kernelSize) / stride + 1;
    }

    int patchSize() {
      return inChannels * kernelSize;
    }

    /**
     * Maps from the dense layer's order: the weight (outChannels, inChannels, kernelSize), and then
     * the bias.
     */
    int parameterIndex(int denseIndex) {
      int weights = patchSize() * outChannels;
      int inPatch = denseIndex % patchSize();
      return denseIndex >= weights
          ? denseIndex - weights
          : outChannels * (1 + inPatch % kernelSize * inChannels + inPatch / kernelSize)
              + denseIndex / patchSize();
    }
  }

  public Conv1dLayer(LayerParameters parameters, Shape shape) {
    this.shape = shape;
    this.needsGradInput = !parameters.isFirstLayer();
    this.parameters = parameters;
    this.values = new float[(shape.patchSize() + 1) * shape.outChannels];
    this.parameterIndices = IntStream.range(0, values.length).map(shape::parameterIndex).toArray();
    // A dense layer computes gradInput only if its parameters do not start at offset 0.
    this.denseOffset = needsGradInput ? 1 : 0;
    this.denseParameters = FloatBuffer.allocate(denseOffset + values.length);
    this.dense =
        new DenseLayer(
            new LayerParameters(denseParameters, denseOffset),
            shape.patchSize(),
            shape.outChannels,
            /* relu= */ true);
  }

  @Override
  public int outputSize() {
    return shape.outChannels * shape.outputLength();
  }

  @Override
  public int parameterCount() {
    return dense.parameterCount();
  }

  @Override
  public long heapFloats(int batchSize) {
    long floatsPerItem =
        (long) shape.patchSize() * shape.outputLength()
            + 2L * outputSize()
            + (long) shape.inChannels * shape.length;
    return 3L * values.length
        + batchSize * floatsPerItem
        + dense.heapFloats(batchSize * shape.outputLength());
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    int outputLength = shape.outputLength();
    patches.reserve(pass.batchSize() * outputLength, shape.patchSize());
    for (int row = 0; row < pass.batchSize() * outputLength; row++) {
      Im2Col.im2col(
          shape,
          input.row(row / outputLength),
          row % outputLength * shape.stride,
          patches.row(row));
    }
    loadParameters();
    Matrix denseOutput = dense.forward(patches, patchPass(pass));
    output.reserve(pass.batchSize(), outputSize());
    for (int item = 0; item < pass.batchSize(); item++) {
      for (int t = 0; t < outputLength; t++) {
        float[] denseRow = denseOutput.row(item * outputLength + t);
        float[] sequence = output.row(item);
        for (int filter = 0; filter < shape.outChannels; filter++) {
          sequence[filter * outputLength + t] = denseRow[filter];
        }
      }
    }
    return output;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    int outputLength = shape.outputLength();
    gradDenseOutput.reserve(pass.batchSize() * outputLength, shape.outChannels);
    for (int row = 0; row < pass.batchSize() * outputLength; row++) {
      float[] sequence = gradOutput.row(row / outputLength);
      float[] denseRow = gradDenseOutput.row(row);
      for (int filter = 0, at = row % outputLength;
          filter < shape.outChannels;
          filter++, at += outputLength) {
        denseRow[filter] = sequence[at];
      }
    }
    Matrix gradPatches = dense.backward(gradDenseOutput, patchPass(pass), this::storeGradient);
    receiver.accept(parameters.offset(), values, 0, shape.outChannels, false);
    receiver.accept(
        parameters.offset() + shape.outChannels,
        values,
        shape.outChannels,
        values.length - shape.outChannels,
        true);
    if (needsGradInput) {
      gradInput.clear(pass.batchSize(), shape.inChannels * shape.length);
      for (int row = 0; row < pass.batchSize() * outputLength; row++) {
        Im2Col.col2im(
            shape,
            gradPatches.row(row),
            row % outputLength * shape.stride,
            gradInput.row(row / outputLength));
      }
    }
    return gradInput;
  }

  private void loadParameters() {
    parameters.read(0, values, 0, values.length);
    for (int i = 0; i < parameterIndices.length; i++) {
      denseParameters.put(denseOffset + i, values[parameterIndices[i]]);
    }
  }

  private void storeGradient(int offset, float[] gradient, int from, int length, boolean decays) {
    for (int i = 0; i < length; i++) {
      values[parameterIndices[offset - denseOffset + i]] = gradient[from + i];
    }
  }

  /** Returns the pass of the dense layer, which has an item for each patch. */
  private Pass patchPass(Pass pass) {
    int outputLength = shape.outputLength();
    Pass all =
        Pass.ofFirstStep(
            0, pass.batchSize() * outputLength, pass.training(), pass.seed(), pass.splitter());
    if (pass.sampledRows() == null) {
      return all;
    }
    int[] rows = new int[all.batchSize()];
    Arrays.setAll(
        rows, row -> pass.forwardRow(row / outputLength) * outputLength + row % outputLength);
    return all.subset(rows);
  }
}
