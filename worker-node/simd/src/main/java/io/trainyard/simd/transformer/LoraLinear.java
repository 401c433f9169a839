package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A frozen linear layer with an adapter (LoRA): x Wᵀ + bias + {@value #SCALE} x downᵀ up. */
public final class LoraLinear {
  public static final int RANK = 8;
  public static final float SCALE = 2;

  /** The fewest rows for a thread. With fewer, it would mostly wait for the weights. */
  private static final int ROW_STEP = 24;

  final int inputSize;
  final int outputSize;
  private final int offset;
  private final float[] scales;
  private final LoraMatMul forward;
  private final LoraMatMul backward;

  /**
   * @param weights a row for each output
   * @param scales multiply the outputs
   * @param offset where down lies among the parameters; up follows it
   * @param allocator gives room for so many floats
   */
  public LoraLinear(
      float[] weights,
      float[] bias,
      float[] scales,
      int offset,
      IntFunction<FloatBuffer> allocator) {
    this.outputSize = bias.length;
    this.inputSize = weights.length / outputSize;
    this.offset = offset;
    this.scales = scales;
    if (inputSize % LoraMatMul.SLICE != 0 || outputSize % LoraMatMul.SLICE != 0) {
      throw new IllegalArgumentException("no whole panels in " + inputSize + " by " + outputSize);
    }
    forward =
        new LoraMatMul(
            inputSize,
            (in, out) -> weights[out * inputSize + in] * scales[out],
            scaled(bias, 0, 1, 1),
            allocator.apply(weights.length));
    backward =
        new LoraMatMul(
            outputSize,
            (out, in) -> weights[out * inputSize + in] * scales[out],
            new float[inputSize],
            allocator.apply(weights.length));
  }

  /** No pass may run meanwhile. */
  public void setAdapter(float[] adapters) {
    float[] down = Arrays.copyOfRange(adapters, offset, offset + RANK * inputSize);
    float[] up = scaled(adapters, offset + down.length, RANK, SCALE);
    forward.setAdapter(down, up);
    backward.setAdapter(up, down);
  }

  private float[] scaled(float[] values, int from, int rows, float factor) {
    float[] scaled = new float[rows * outputSize];
    for (int at = 0; at < scaled.length; at += outputSize) {
      for (int i = 0; i < outputSize; i++) {
        scaled[at + i] = values[from + at + i] * scales[i] * factor;
      }
    }
    return scaled;
  }

  /** Where {@link #forward} writes. */
  Matrix output(Activations memory) {
    return memory.matrix(this, outputSize);
  }

  void forward(Activations memory, Tokens tokens, Matrix input) {
    multiply(forward, memory, tokens, input, output(memory), false);
  }

  void forwardAdding(Matrix sum, Activations memory, Tokens tokens, Matrix input) {
    multiply(forward, memory, tokens, input, sum, true);
  }

  /** Writes or adds the error of the input, if that is wanted. */
  void backward(
      Activations memory, Tokens tokens, Matrix error, @Nullable Matrix inputError, boolean add) {
    multiply(backward, memory, tokens, error, inputError, add);
  }

  /** Follows {@link #backward}. */
  void addAdapterGradient(
      Activations memory, Tokens tokens, Matrix input, Matrix error, float[] gradient) {
    Matrix narrow = memory.matrix(forward, RANK);
    Matrix narrowError = memory.matrix(backward, RANK);
    memory.splitter.forEach(
        2,
        factor -> {
          if (factor == 0) {
            add(
                LowRankMatMul.gradient(narrowError, input, tokens.rows(), inputSize)::row,
                inputSize,
                gradient,
                offset);
          } else {
            Matrix ofUp = LowRankMatMul.gradient(narrow, error, tokens.rows(), outputSize);
            add(
                rank -> scaled(ofUp.row(rank), 0, 1, SCALE),
                outputSize,
                gradient,
                offset + RANK * inputSize);
          }
        });
  }

  private static void add(IntFunction<float[]> rows, int width, float[] sum, int first) {
    for (int rank = 0; rank < RANK; rank++) {
      float[] row = rows.apply(rank);
      for (int i = 0; i < width; i++) {
        sum[first + rank * width + i] += row[i];
      }
    }
  }

  private void multiply(
      LoraMatMul product,
      Activations memory,
      Tokens tokens,
      Matrix input,
      @Nullable Matrix result,
      boolean add) {
    Matrix narrow = memory.matrix(product, RANK);
    memory.splitter.split(
        tokens.rows().length,
        ROW_STEP,
        (long) inputSize * outputSize / Splitter.PRODUCTS_PER_COPY,
        (from, to) -> {
          for (int first = from; first < to; first += LoraMatMul.ROWS_AT_ONCE) {
            int[] rows =
                Arrays.copyOfRange(
                    tokens.rows(), first, Math.min(to, first + LoraMatMul.ROWS_AT_ONCE));
            product.multiply(rows, input, narrow, result, add);
          }
        });
  }
}
