package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * Half of a transformer's block. It reads the normalised state of all tokens, and adds to the state
 * of the wanted ones.
 */
sealed interface Sublayer permits MultiHeadAttention, FeedForward {
  void forward(
      Activations activations,
      Tokens allTokens,
      Tokens outputTokens,
      Matrix input,
      Matrix residual);

  /**
   * Adds to the gradient of the adapters, and to the error of the input if that is given. That may
   * be the same matrix as the error of the state.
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
