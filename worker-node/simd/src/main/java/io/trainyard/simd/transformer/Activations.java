package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import java.util.IdentityHashMap;
import java.util.function.IntConsumer;

/**
 * The activations that a forward pass saves for its backward pass, and the working memory of both.
 * Each matrix has a row for each token. One thread uses it, and may hand rows to other threads.
 */
final class Activations {
  /** Matrices grow in steps of this many rows, so that they seldom do. */
  private static final int ROW_STEP = 32;

  final Splitter splitter;
  private final IdentityHashMap<Object, Matrix> matrices = new IdentityHashMap<>();
  private int tokenCount;

  /** The keys of the matrices that all blocks share. */
  enum Shared {
    RESIDUAL,
    GRAD_INPUT,
    HIDDEN,
    GRAD_HIDDEN,
    GRAD_CONTEXT
  }

  Activations(Splitter splitter) {
    this.splitter = splitter;
  }

  void begin(int tokenCount) {
    this.tokenCount = Matrix.roundUp(tokenCount, ROW_STEP);
  }

  /** Returns the matrix (tokens, width) whose key is a layer or a {@link Shared} constant. */
  Matrix matrix(Object key, int width) {
    return matrices.computeIfAbsent(key, _ -> new Matrix()).reserve(tokenCount, width);
  }

  /**
   * Calls the work with each token's row index, on several threads if that pays. It assumes light
   * work, which costs about as much as copying the row eight times.
   */
  void forEachRow(Tokens tokens, int width, IntConsumer work) {
    int[] rows = tokens.rows();
    splitter.forEachRow(rows.length, 8L * width, i -> work.accept(rows[i]));
  }
}
