package io.trainyard.simd.transformer;

import io.trainyard.simd.MatMul;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Matrix.Block;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.Transposed;

/**
 * One head of attention on one sequence. Its shares have a row for each key, and a column for each
 * query. The backward pass computes them again, because they grow with the square of the tokens.
 *
 * @param asking how many queries there are
 * @param tokens how many keys and values
 */
record AttentionHead(Block queries, Block keys, Block values, int asking, int tokens, int width) {
  void forward(Block output) {
    Matrix shares = shares();
    packed(values, tokens).multiply(new Transposed(shares.whole()), asking, output, false);
  }

  /** Replaces the queries, keys and values by their errors. */
  void backward(Block error) {
    Matrix shares = shares();
    Matrix errors = timesTransposed(values, error, Scratch.ofThread().scoreErrors);
    Softmax.backward(shares, errors, tokens, asking, scale());
    packed(error, asking).multiply(shares.whole(), tokens, values, false);
    MatMul ofKeys = Scratch.ofThread().keys;
    ofKeys.pack(keys, tokens, width, Splitter.NONE);
    packed(queries, asking).multiply(errors.whole(), tokens, keys, false);
    ofKeys.multiply(new Transposed(errors.whole()), asking, queries, false);
  }

  private Matrix shares() {
    Matrix scores = timesTransposed(keys, queries, Scratch.ofThread().shares);
    Softmax.forward(scores, tokens, asking, scale());
    return scores;
  }

  private float scale() {
    return (float) (1 / Math.sqrt(width));
  }

  private Matrix timesTransposed(Block ofKeys, Block ofQueries, Matrix result) {
    MatMul panels = Scratch.ofThread().panels;
    panels.packTransposed(ofQueries, asking, width, Splitter.NONE);
    panels.multiply(ofKeys, tokens, result.reserve(tokens, asking).whole(), false);
    return result;
  }

  /** Valid until the next product is packed. */
  private MatMul packed(Block factor, int rows) {
    MatMul panels = Scratch.ofThread().panels;
    panels.pack(factor, rows, width, Splitter.NONE);
    return panels;
  }
}
