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
 * @param queryCount how many queries there are
 * @param keyCount how many keys and values
 */
record AttentionHead(
    Block query, Block key, Block value, int queryCount, int keyCount, int headSize) {
  void forward(Block output) {
    Matrix attentionWeights = attentionWeights();
    packed(value, keyCount)
        .multiply(new Transposed(attentionWeights.whole()), queryCount, output, false);
  }

  /** Replaces the queries, keys and values by their errors. */
  void backward(Block gradOutput) {
    Matrix attentionWeights = attentionWeights();
    Matrix gradScores = timesTransposed(value, gradOutput, Scratch.current().gradScores);
    Softmax.backward(attentionWeights, gradScores, keyCount, queryCount, scale());
    packed(gradOutput, queryCount).multiply(attentionWeights.whole(), keyCount, value, false);
    MatMul keyMatMul = Scratch.current().keyMatMul;
    keyMatMul.pack(key, keyCount, headSize, Splitter.NONE);
    packed(query, queryCount).multiply(gradScores.whole(), keyCount, key, false);
    keyMatMul.multiply(new Transposed(gradScores.whole()), queryCount, query, false);
  }

  private Matrix attentionWeights() {
    Matrix scores = timesTransposed(key, query, Scratch.current().attentionWeights);
    Softmax.forward(scores, keyCount, queryCount, scale());
    return scores;
  }

  private float scale() {
    return (float) (1 / Math.sqrt(headSize));
  }

  private Matrix timesTransposed(Block keyMatMul, Block ofQueries, Matrix result) {
    MatMul matMul = Scratch.current().matMul;
    matMul.packTransposed(ofQueries, queryCount, headSize, Splitter.NONE);
    matMul.multiply(keyMatMul, keyCount, result.reserve(keyCount, queryCount).whole(), false);
    return result;
  }

  /** Valid until the next product is packed. */
  private MatMul packed(Block factor, int rows) {
    MatMul matMul = Scratch.current().matMul;
    matMul.pack(factor, rows, headSize, Splitter.NONE);
    return matMul;
  }
}
