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
 * Runs the forward and the backward pass of a {@link Transformer} for some sequences. The residual
 * stream has the shape (tokens, width), and passes each sublayer like this:
 *
 * <pre>
 * input    = layerNorm(residual)
 * residual = residual + sublayer(input)   with pre-norm (ViT)
 * residual = input + sublayer(input)      with post-norm (BERT)
 * </pre>
 *
 * <p>With post-norm, the normalization thus ends the previous sublayer. A last layer normalization
 * and the pooling follow: the class token (ViT), or the sum of all tokens (BERT). The result for a
 * sequence depends neither on the other sequences nor on the threads. A pass can be reused, and is
 * not thread-safe.
 */
public final class TransformerPass {
  private final Transformer transformer;
  private final Activations activations;
  private final int width;
  private final int sublayerCount;
  private final boolean postNorm;
  private final List<int[]> sequenceRows = new ArrayList<>();

  public TransformerPass(Transformer transformer, Threads threads) {
    this.transformer = transformer;
    this.activations = new Activations(new Splitter(threads));
    this.width = transformer.width;
    this.sublayerCount = transformer.sublayers.size();
    this.postNorm = transformer.style == Transformer.Style.BERT;
  }

  /** Returns a pooled vector (width) for each sequence of shape (tokens, width). */
  public List<float[]> forward(List<float[]> sequences) {
    Matrix residual = load(sequences);
    Tokens allTokens = Tokens.of(sequenceRows);
    for (int i = 0; i < sublayerCount; i++) {
      Matrix input =
          transformer.norms.get(i).forward(activations, liveTokens(i, allTokens), residual);
      if (postNorm) {
        activations.forEachRow(
            allTokens,
            width,
            row -> System.arraycopy(input.row(row), 0, residual.row(row), 0, width));
      }
      Sublayer sublayer = transformer.sublayers.get(i);
      sublayer.forward(activations, allTokens, liveTokens(i + 1, allTokens), input, residual);
    }
    Tokens pooled = liveTokens(sublayerCount, allTokens);
    Matrix last = transformer.norms.get(sublayerCount).forward(activations, pooled, residual);
    return pooled.sequences().stream().map(rows -> sumRows(last, rows)).toList();
  }

  /**
   * Adds to the gradient of the adapters. Call it at most once after each {@link #forward}.
   *
   * @param gradOutputs the gradient of each pooled vector. Sequences whose gradient is zero are
   *     skipped.
   */
  public void backward(List<float[]> gradOutputs, float[] gradAdapters) {
    List<Integer> active =
        IntStream.range(0, sequenceRows.size())
            .filter(i -> IntStream.range(0, width).anyMatch(at -> gradOutputs.get(i)[at] != 0))
            .boxed()
            .toList();
    if (active.isEmpty()) {
      return;
    }
    Tokens allTokens = Tokens.of(active.stream().map(sequenceRows::get).toList());
    Tokens pooled = liveTokens(sublayerCount, allTokens);
    // The backward pass does not read the residual stream, so its gradient reuses that matrix.
    Matrix gradResidual = zeros(Activations.Shared.RESIDUAL, allTokens);
    for (int i = 0; i < active.size(); i++) {
      for (int row : pooled.sequences().get(i)) {
        System.arraycopy(gradOutputs.get(active.get(i)), 0, gradResidual.row(row), 0, width);
      }
    }
    transformer.norms.get(sublayerCount).backward(activations, pooled, gradResidual);
    for (int i = sublayerCount - 1; i > 0; i--) {
      sublayerBackward(i, allTokens, gradResidual, gradAdapters);
    }
    // Nothing before the first sublayer is trained, so it needs no gradInput.
    Sublayer first = transformer.sublayers.get(0);
    Matrix input = transformer.norms.get(0).output(activations);
    first.backward(
        activations, allTokens, liveTokens(1, allTokens), input, gradResidual, null, gradAdapters);
  }

  private void sublayerBackward(
      int index, Tokens allTokens, Matrix gradResidual, float[] gradAdapters) {
    LayerNorm norm = transformer.norms.get(index);
    Tokens inputTokens = liveTokens(index, allTokens);
    Matrix gradInput = postNorm ? gradResidual : zeros(Activations.Shared.GRAD_INPUT, inputTokens);
    Tokens outputTokens = liveTokens(index + 1, allTokens);
    Matrix input = norm.output(activations);
    Sublayer sublayer = transformer.sublayers.get(index);
    sublayer.backward(
        activations, allTokens, outputTokens, input, gradResidual, gradInput, gradAdapters);
    norm.backward(activations, inputTokens, gradInput);
    if (!postNorm) {
      activations.forEachRow(
          inputTokens,
          width,
          row -> Elementwise.add(gradInput.row(row), gradResidual.row(row), 0, width));
    }
  }

  /**
   * Returns the tokens whose residual before this sublayer affects the result. After the last
   * attention of a ViT, those are only the class tokens.
   */
  private Tokens liveTokens(int sublayer, Tokens allTokens) {
    return transformer.style == Transformer.Style.VIT && sublayer >= sublayerCount - 1
        ? allTokens.classTokens()
        : allTokens;
  }

  private Matrix load(List<float[]> sequences) {
    activations.begin(sequences.stream().mapToInt(tokens -> tokens.length / width).sum());
    Matrix residual = activations.matrix(Activations.Shared.RESIDUAL, width);
    sequenceRows.clear();
    int row = 0;
    for (float[] tokens : sequences) {
      sequenceRows.add(IntStream.range(row, row + tokens.length / width).toArray());
      for (int at = 0; at < tokens.length; at += width) {
        System.arraycopy(tokens, at, residual.row(row++), 0, width);
      }
    }
    return residual;
  }

  private Matrix zeros(Activations.Shared name, Tokens tokens) {
    Matrix matrix = activations.matrix(name, width);
    activations.forEachRow(tokens, width, row -> Arrays.fill(matrix.row(row), 0));
    return matrix;
  }

  private float[] sumRows(Matrix matrix, int[] rows) {
    float[] sum = new float[width];
    for (int row : rows) {
      Elementwise.add(matrix.row(row), sum, 0, width);
    }
    return sum;
  }
}
