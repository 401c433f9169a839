package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * Half of a transformer's block. It reads the normalised state of all tokens, and adds to the state
 * of the wanted ones.
 */
sealed interface Sublayer permits MultiHeadAttention, FeedForward {
  void forward(Activations memory, Tokens all, Tokens wanted, Matrix input, Matrix state);

  /**
   * Adds to the gradient of the adapters, and to the error of the input if that is given. That may
   * be the same matrix as the error of the state.
   */
  void backward(
      Activations memory,
      Tokens all,
      Tokens wanted,
      Matrix input,
      Matrix error,
      @Nullable Matrix inputError,
      float[] gradient);
}
