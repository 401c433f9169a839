package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import java.util.IdentityHashMap;
import java.util.function.IntConsumer;

/**
 * What a forward pass keeps for its backward pass, and the working memory of both. For one thread,
 * which may hand rows to others.
 */
final class Activations {
  /** Matrices grow by so many rows, so that they seldom do. */
  private static final int ROW_STEP = 32;

  final Splitter splitter;
  private final IdentityHashMap<Object, Matrix> matrices = new IdentityHashMap<>();
  private int tokenCount;

  /** Matrices that all blocks share. */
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

  /** The matrix of a layer, or a {@link Shared} one. */
  Matrix matrix(Object owner, int width) {
    return matrices.computeIfAbsent(owner, key -> new Matrix()).reserve(tokenCount, width);
  }

  /** For work that reads and writes a row of this width a few times. */
  void forEachRow(Tokens tokens, int width, IntConsumer work) {
    int[] rows = tokens.rows();
    splitter.forEachRow(rows.length, 8L * width, i -> work.accept(rows[i]));
  }
}
