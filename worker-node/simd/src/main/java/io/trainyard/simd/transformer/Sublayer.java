package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * Half of a transformer block, without its layer normalization: {@code residual += f(input)}. All
 * matrices have the shape (tokens, width).
 */
sealed interface Sublayer permits MultiHeadAttention, FeedForward {
  /**
   * Adds the sublayer's output to the residual stream.
   *
   * @param allTokens the tokens that provide the keys and values of attention
   * @param outputTokens the tokens whose output is needed
   * @param input the normalized residual stream
   */
  void forward(
      Activations activations,
      Tokens allTokens,
      Tokens outputTokens,
      Matrix input,
      Matrix residual);

  /**
   * Adds to gradAdapters, and to gradInput unless that is null. The matrices gradInput and
   * gradOutput may be the same, which also carries the gradient along the residual connection.
   */
  void backward(
      Activations activations,
      Tokens allTokens,
      Tokens outputTokens,
      Matrix input,
      Matrix gradOutput,
      @Nullable Matrix gradInput,
      float[] gradAdapters);
}
