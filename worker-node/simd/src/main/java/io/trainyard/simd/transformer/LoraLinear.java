package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A frozen linear layer with a trainable low-rank adapter (LoRA; Hu et al., 2021). The adapter's
 * factors {@code down} and {@code up} are the paper's A and Bᵀ.
 *
 * <pre>
 * input (tokens, inputSize)   weight (outputSize, inputSize)   output (tokens, outputSize)
 * down (RANK, inputSize)      up (RANK, outputSize)
 *
 * lowRank     = input downᵀ
 * output      = (input weightᵀ + bias + ADAPTER_SCALE * lowRank up) * layerScale
 *
 * g           = gradOutput * layerScale
 * gradLowRank = ADAPTER_SCALE * g upᵀ
 * gradInput   = g weight + gradLowRank down
 * gradDown    = gradLowRankᵀ input
 * gradUp      = ADAPTER_SCALE * lowRankᵀ g
 * </pre>
 */
public final class LoraLinear {
  public static final int RANK = 8;

  /** The factor of the adapter's output, which is the paper's alpha / r. */
  public static final float ADAPTER_SCALE = 2;

  /**
   * Threads get multiples of this many rows. With fewer, they would mostly wait for the weights.
   */
  private static final int ROW_STEP = 24;

  final int inputSize;
  final int outputSize;
  private final int offset;
  private final float[] layerScale;
  private final LoraMatMul forwardMatMul;
  private final LoraMatMul backwardMatMul;

  /**
   * @param layerScale a frozen factor for each output, which is DINOv2's LayerScale or else 1
   * @param offset the index of {@code down} among the parameters; {@code up} follows it
   * @param allocator provides memory for the given number of floats
   */
  public LoraLinear(
      float[] weight,
      float[] bias,
      float[] layerScale,
      int offset,
      IntFunction<FloatBuffer> allocator) {
    this.outputSize = bias.length;
    this.inputSize = weight.length / outputSize;
    this.offset = offset;
    this.layerScale = layerScale;
    if (inputSize % LoraMatMul.SLICE != 0 || outputSize % LoraMatMul.SLICE != 0) {
      throw new IllegalArgumentException("no whole panels in " + inputSize + " by " + outputSize);
    }
    forwardMatMul =
        new LoraMatMul(
            inputSize,
            (in, out) -> weight[out * inputSize + in] * layerScale[out],
            scaled(bias, 0, 1, 1),
            allocator.apply(weight.length));
    backwardMatMul =
        new LoraMatMul(
            outputSize,
            (out, in) -> weight[out * inputSize + in] * layerScale[out],
            new float[inputSize],
            allocator.apply(weight.length));
  }

  /** Reads the adapter from the flat array of all parameters. No pass may run meanwhile. */
  public void setAdapter(float[] adapters) {
    float[] down = Arrays.copyOfRange(adapters, offset, offset + RANK * inputSize);
    float[] up = scaled(adapters, offset + down.length, RANK, ADAPTER_SCALE);
    forwardMatMul.setAdapter(down, up);
    backwardMatMul.setAdapter(up, down);
  }

  /** Returns a copy of a matrix (rows, outputSize), multiplied with layerScale and a factor. */
  private float[] scaled(float[] values, int from, int rows, float factor) {
    float[] scaled = new float[rows * outputSize];
    for (int at = 0; at < scaled.length; at += outputSize) {
      for (int i = 0; i < outputSize; i++) {
        scaled[at + i] = values[from + at + i] * layerScale[i] * factor;
      }
    }
    return scaled;
  }

  /** Returns the matrix to which {@link #forward} writes. */
  Matrix output(Activations activations) {
    return activations.matrix(this, outputSize);
  }

  void forward(Activations activations, Tokens tokens, Matrix input) {
    multiply(forwardMatMul, activations, tokens, input, output(activations), false);
  }

  /** Adds the output to {@code sum}, as a residual connection does. */
  void forwardAdding(Matrix sum, Activations activations, Tokens tokens, Matrix input) {
    multiply(forwardMatMul, activations, tokens, input, sum, true);
  }

  /** Computes gradLowRank, and writes or adds to gradInput unless that is null. */
  void backward(
      Activations activations,
      Tokens tokens,
      Matrix gradOutput,
      @Nullable Matrix gradInput,
      boolean accumulate) {
    multiply(backwardMatMul, activations, tokens, gradOutput, gradInput, accumulate);
  }

  /** Adds gradDown and gradUp to gradAdapters. It must follow {@link #backward}. */
  void addAdapterGradient(
      Activations activations,
      Tokens tokens,
      Matrix input,
      Matrix gradOutput,
      float[] gradAdapters) {
    Matrix lowRank = activations.matrix(forwardMatMul, RANK);
    Matrix gradLowRank = activations.matrix(backwardMatMul, RANK);
    activations.splitter.forEach(
        2,
        factor -> {
          if (factor == 0) {
            addGradDown(gradLowRank, input, tokens, gradAdapters);
          } else {
            addGradUp(lowRank, gradOutput, tokens, gradAdapters);
          }
        });
  }

  private void addGradDown(Matrix gradLowRank, Matrix input, Tokens tokens, float[] gradAdapters) {
    Matrix gradDown = LowRankMatMul.factorGradient(gradLowRank, input, tokens.rows(), inputSize);
    addRows(gradDown::row, inputSize, gradAdapters, offset);
  }

  private void addGradUp(Matrix lowRank, Matrix gradOutput, Tokens tokens, float[] gradAdapters) {
    Matrix gradUp = LowRankMatMul.factorGradient(lowRank, gradOutput, tokens.rows(), outputSize);
    addRows(
        rank -> scaled(gradUp.row(rank), 0, 1, ADAPTER_SCALE),
        outputSize,
        gradAdapters,
        offset + RANK * inputSize);
  }

  private static void addRows(IntFunction<float[]> rows, int width, float[] sum, int first) {
    for (int rank = 0; rank < RANK; rank++) {
      float[] row = rows.apply(rank);
      for (int i = 0; i < width; i++) {
        sum[first + rank * width + i] += row[i];
      }
    }
  }

  private void multiply(
      LoraMatMul matMul,
      Activations activations,
      Tokens tokens,
      Matrix input,
      @Nullable Matrix result,
      boolean accumulate) {
    Matrix lowRank = activations.matrix(matMul, RANK);
    activations.splitter.split(
        tokens.rows().length,
        ROW_STEP,
        (long) inputSize * outputSize / Splitter.PRODUCTS_PER_COPY,
        (from, to) -> {
          for (int first = from; first < to; first += LoraMatMul.ROWS_AT_ONCE) {
            int[] rows =
                Arrays.copyOfRange(
                    tokens.rows(), first, Math.min(to, first + LoraMatMul.ROWS_AT_ONCE));
            matMul.multiply(rows, input, lowRank, result, accumulate);
          }
        });
  }
}
