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
    Matrix weights = attentionWeights();
    times(value, keyCount).multiply(new Transposed(weights.whole()), queryCount, output, false);
  }

  void backward(Block gradOutput) {
    Matrix weights = attentionWeights();
    Matrix gradScores = timesTransposed(value, gradOutput, Scratch.current().gradScores);
    Softmax.backward(weights, gradScores, keyCount, queryCount, scale());

    Block gradValue = value;
    times(gradOutput, queryCount).multiply(weights.whole(), keyCount, gradValue, false);

    // The keys are copied first, because gradKey overwrites them and gradQuery still needs them.
    MatMul timesKey = Scratch.current().keyMatMul;
    timesKey.pack(key, keyCount, headSize, Splitter.NONE);
    Block gradKey = key;
    times(query, queryCount).multiply(gradScores.whole(), keyCount, gradKey, false);

    Block gradQuery = query;
    timesKey.multiply(new Transposed(gradScores.whole()), queryCount, gradQuery, false);
  }

  private Matrix attentionWeights() {
    Matrix scores = timesTransposed(key, query, Scratch.current().attentionWeights);
    Softmax.forward(scores, keyCount, queryCount, scale());
    return scores;
  }

  private float scale() {
    return (float) (1 / Math.sqrt(headSize));
  }

  private Matrix timesTransposed(Block left, Block right, Matrix result) {
    MatMul matMul = Scratch.current().matMul;
    matMul.packTransposed(right, queryCount, headSize, Splitter.NONE);
    matMul.multiply(left, keyCount, result.reserve(keyCount, queryCount).whole(), false);
    return result;
  }

  /** Valid until the next product is packed. */
  private MatMul times(Block right, int rows) {
    MatMul matMul = Scratch.current().matMul;
    matMul.pack(right, rows, headSize, Splitter.NONE);
    return matMul;
  }
}
