package io.trainyard.simd.transformer;

import io.trainyard.simd.MatMul;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Matrix.Block;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.Transposed;
import io.trainyard.simd.tile.LeftOperand;

/**
 * Scaled dot-product attention, for one head and one sequence.
 *
 * <pre>
 * query, output (queryCount, headSize)   key, value (keyCount, headSize)
 * scores, weights (keyCount, queryCount)
 *
 * scores  = key queryᵀ
 * weights = softmax(scores / sqrt(headSize)), over the keys
 * output  = weightsᵀ value
 * </pre>
 *
 * <p>The scores are the transpose of the usual ones, because {@link Softmax} works on columns.
 */
record AttentionHead(
    Block query, Block key, Block value, int queryCount, int keyCount, int headSize) {
  void forward(Block output) {
    Matrix weights = attentionWeights();
    multiply(new Transposed(weights.whole()), queryCount, value, keyCount, output);
  }

  /**
   * Overwrites the query, the key and the value with their gradients. It computes the attention
   * weights again, because saving them would take memory that grows with the square of the tokens.
   *
   * <pre>
   * gradWeights = value gradOutputᵀ
   * gradScores  = softmaxBackward(weights, gradWeights) / sqrt(headSize)
   * gradValue   = weights gradOutput
   * gradKey     = gradScores query
   * gradQuery   = gradScoresᵀ key
   * </pre>
   */
  void backward(Block gradOutput) {
    Matrix weights = attentionWeights();
    // This matrix holds gradWeights until Softmax.backward turns it into gradScores.
    Matrix gradScores = multiplyTransposed(value, gradOutput, Scratch.current().gradScores);
    Softmax.backward(weights, gradScores, keyCount, queryCount, scale());

    Block gradValue = value;
    multiply(weights.whole(), keyCount, gradOutput, queryCount, gradValue);

    // The keys are copied first, because gradKey overwrites them and gradQuery still needs them.
    MatMul keyAsRightOperand = Scratch.current().keyMatMul;
    keyAsRightOperand.pack(key, keyCount, headSize, Splitter.NONE);
    Block gradKey = key;
    multiply(gradScores.whole(), keyCount, query, queryCount, gradKey);

    Block gradQuery = query;
    keyAsRightOperand.multiply(new Transposed(gradScores.whole()), queryCount, gradQuery, false);
  }

  private Matrix attentionWeights() {
    Matrix scores = multiplyTransposed(key, query, Scratch.current().attentionWeights);
    Softmax.forward(scores, keyCount, queryCount, scale());
    return scores;
  }

  private float scale() {
    return (float) (1 / Math.sqrt(headSize));
  }

  /** Returns {@code left rightᵀ}, of shape (keyCount, queryCount). */
  private Matrix multiplyTransposed(Block left, Block right, Matrix result) {
    MatMul matMul = Scratch.current().matMul;
    matMul.packTransposed(right, queryCount, headSize, Splitter.NONE);
    matMul.multiply(left, keyCount, result.reserve(keyCount, queryCount).whole(), false);
    return result;
  }

  /** Computes {@code result = left right}, of shapes (rows, depth) and (depth, headSize). */
  private void multiply(LeftOperand left, int rows, Block right, int depth, Block result) {
    MatMul matMul = Scratch.current().matMul;
    matMul.pack(right, depth, headSize, Splitter.NONE);
    matMul.multiply(left, rows, result, false);
  }
}
