package io.trainyard.simd.transformer;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.Threads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Takes some sequences through a {@link Transformer} and back. The result for a sequence depends
 * neither on the others nor on the threads. Reusable, and not thread-safe.
 */
public final class TransformerPass {
  private final Transformer layers;
  private final Activations memory;
  private final int width;
  private final int depth;
  private final boolean postNorm;
  private final List<int[]> rows = new ArrayList<>();

  public TransformerPass(Transformer layers, Threads threads) {
    this.layers = layers;
    this.memory = new Activations(new Splitter(threads));
    this.width = layers.width;
    this.depth = layers.sublayers.size();
    this.postNorm = layers.style == Transformer.Style.BERT;
  }

  /**
   * Takes the tokens of each sequence one after the other, and returns a vector for each sequence.
   */
  public List<float[]> forward(List<float[]> sequences) {
    Matrix state = load(sequences);
    Tokens all = Tokens.of(rows);
    for (int i = 0; i < depth; i++) {
      Matrix input = layers.norms.get(i).forward(memory, before(i, all), state);
      if (postNorm) {
        memory.forEachRow(
            all, width, row -> System.arraycopy(input.row(row), 0, state.row(row), 0, width));
      }
      layers.sublayers.get(i).forward(memory, all, before(i + 1, all), input, state);
    }
    Tokens pooled = before(depth, all);
    Matrix last = layers.norms.get(depth).forward(memory, pooled, state);
    return pooled.sequences().stream().map(own -> sum(last, own)).toList();
  }

  /**
   * Adds to the gradient of the adapters, once after each {@link #forward}.
   *
   * @param errors of the results. A sequence whose errors are all zero takes no time
   */
  public void backward(List<float[]> errors, float[] gradient) {
    List<Integer> kept =
        IntStream.range(0, rows.size())
            .filter(i -> IntStream.range(0, width).anyMatch(at -> errors.get(i)[at] != 0))
            .boxed()
            .toList();
    if (kept.isEmpty()) {
      return;
    }
    Tokens all = Tokens.of(kept.stream().map(rows::get).toList());
    Tokens pooled = before(depth, all);
    Matrix error = zeros(Activations.Shared.STATE, all);
    for (int i = 0; i < kept.size(); i++) {
      for (int row : pooled.sequences().get(i)) {
        System.arraycopy(errors.get(kept.get(i)), 0, error.row(row), 0, width);
      }
    }
    layers.norms.get(depth).backward(memory, pooled, error);
    for (int i = depth - 1; i > 0; i--) {
      backward(i, all, error, gradient);
    }
    layers
        .sublayers
        .get(0)
        .backward(
            memory, all, before(1, all), layers.norms.get(0).output(memory), error, null, gradient);
  }

  private void backward(int sublayer, Tokens all, Matrix error, float[] gradient) {
    LayerNorm norm = layers.norms.get(sublayer);
    Tokens read = before(sublayer, all);
    Matrix inputError = postNorm ? error : zeros(Activations.Shared.INPUT_ERROR, read);
    layers
        .sublayers
        .get(sublayer)
        .backward(
            memory,
            all,
            before(sublayer + 1, all),
            norm.output(memory),
            error,
            inputError,
            gradient);
    norm.backward(memory, read, inputError);
    if (!postNorm) {
      memory.forEachRow(
          read, width, row -> Elementwise.add(inputError.row(row), error.row(row), 0, width));
    }
  }

  /**
   * The tokens whose state before a sublayer matters. After a ViT's last attention, that is only
   * the first.
   */
  private Tokens before(int sublayer, Tokens all) {
    return layers.style == Transformer.Style.VIT && sublayer >= depth - 1 ? all.classTokens() : all;
  }

  private Matrix load(List<float[]> sequences) {
    memory.begin(sequences.stream().mapToInt(tokens -> tokens.length / width).sum());
    Matrix state = memory.matrix(Activations.Shared.STATE, width);
    rows.clear();
    int row = 0;
    for (float[] tokens : sequences) {
      rows.add(IntStream.range(row, row + tokens.length / width).toArray());
      for (int at = 0; at < tokens.length; at += width) {
        System.arraycopy(tokens, at, state.row(row++), 0, width);
      }
    }
    return state;
  }

  private Matrix zeros(Activations.Shared name, Tokens tokens) {
    Matrix matrix = memory.matrix(name, width);
    memory.forEachRow(tokens, width, row -> Arrays.fill(matrix.row(row), 0));
    return matrix;
  }

  private float[] sum(Matrix matrix, int[] some) {
    float[] sum = new float[width];
    for (int row : some) {
      Elementwise.add(matrix.row(row), sum, 0, width);
    }
    return sum;
  }
}
