package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A frozen linear layer with an adapter (LoRA): x Wᵀ + bias + {@value #SCALE} x downᵀ up. */
public final class AdaptedLinear {
  public static final int RANK = 8;
  public static final float SCALE = 2;

  /** The fewest rows for a thread. With fewer, it would mostly wait for the weights. */
  private static final int ROW_STEP = 24;

  final int inputs;
  final int outputs;
  private final int offset;
  private final float[] scales;
  private final AdaptedProduct forward;
  private final AdaptedProduct backward;

  /**
   * @param weights a row for each output
   * @param scales multiply the outputs
   * @param offset where down lies among the parameters; up follows it
   * @param allocator gives room for so many floats
   */
  public AdaptedLinear(
      float[] weights,
      float[] bias,
      float[] scales,
      int offset,
      IntFunction<FloatBuffer> allocator) {
    this.outputs = bias.length;
    this.inputs = weights.length / outputs;
    this.offset = offset;
    this.scales = scales;
    if (inputs % AdaptedProduct.SLICE != 0 || outputs % AdaptedProduct.SLICE != 0) {
      throw new IllegalArgumentException("no whole panels in " + inputs + " by " + outputs);
    }
    forward =
        new AdaptedProduct(
            inputs,
            (in, out) -> weights[out * inputs + in] * scales[out],
            scaled(bias, 0, 1, 1),
            allocator.apply(weights.length));
    backward =
        new AdaptedProduct(
            outputs,
            (out, in) -> weights[out * inputs + in] * scales[out],
            new float[inputs],
            allocator.apply(weights.length));
  }

  /** No pass may run meanwhile. */
  public void setAdapter(float[] adapters) {
    float[] down = Arrays.copyOfRange(adapters, offset, offset + RANK * inputs);
    float[] up = scaled(adapters, offset + down.length, RANK, SCALE);
    forward.setAdapter(down, up);
    backward.setAdapter(up, down);
  }

  private float[] scaled(float[] values, int from, int rows, float factor) {
    float[] scaled = new float[rows * outputs];
    for (int at = 0; at < scaled.length; at += outputs) {
      for (int i = 0; i < outputs; i++) {
        scaled[at + i] = values[from + at + i] * scales[i] * factor;
      }
    }
    return scaled;
  }

  /** Where {@link #forward} writes. */
  Matrix output(Activations memory) {
    return memory.of(this, outputs);
  }

  void forward(Activations memory, Tokens tokens, Matrix input) {
    multiply(forward, memory, tokens, input, output(memory), false);
  }

  void addTo(Matrix sum, Activations memory, Tokens tokens, Matrix input) {
    multiply(forward, memory, tokens, input, sum, true);
  }

  /** Writes or adds the error of the input, if that is wanted. */
  void backward(
      Activations memory, Tokens tokens, Matrix error, @Nullable Matrix inputError, boolean add) {
    multiply(backward, memory, tokens, error, inputError, add);
  }

  /** Follows {@link #backward}. */
  void addGradient(
      Activations memory, Tokens tokens, Matrix input, Matrix error, float[] gradient) {
    Matrix narrow = memory.of(forward, RANK);
    Matrix narrowError = memory.of(backward, RANK);
    memory.splitter.forEach(
        2,
        factor -> {
          if (factor == 0) {
            add(
                LowRank.gradient(narrowError, input, tokens.rows(), inputs)::row,
                inputs,
                gradient,
                offset);
          } else {
            Matrix ofUp = LowRank.gradient(narrow, error, tokens.rows(), outputs);
            add(
                rank -> scaled(ofUp.row(rank), 0, 1, SCALE),
                outputs,
                gradient,
                offset + RANK * inputs);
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
      AdaptedProduct product,
      Activations memory,
      Tokens tokens,
      Matrix input,
      @Nullable Matrix result,
      boolean add) {
    Matrix narrow = memory.of(product, RANK);
    memory.splitter.split(
        tokens.rows().length,
        ROW_STEP,
        (long) inputs * outputs / Splitter.PRODUCTS_PER_COPY,
        (from, to) -> {
          for (int first = from; first < to; first += AdaptedProduct.ROWS_AT_ONCE) {
            int[] rows =
                Arrays.copyOfRange(
                    tokens.rows(), first, Math.min(to, first + AdaptedProduct.ROWS_AT_ONCE));
            product.multiply(rows, input, narrow, result, add);
          }
        });
  }
}
