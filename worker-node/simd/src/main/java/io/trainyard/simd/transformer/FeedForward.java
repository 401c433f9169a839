package io.trainyard.simd.transformer;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * The MLP of a transformer block: {@code residual += fc2(gelu(fc1(input)))}. The input and the
 * residual have the shape (tokens, width), and the hidden layer (tokens, hiddenSize). The backward
 * pass computes the GELU again, which saves a quarter of the memory.
 */
record FeedForward(LoraLinear fc1, LoraLinear fc2) implements Sublayer {
  @Override
  public void forward(
      Activations activations,
      Tokens allTokens,
      Tokens outputTokens,
      Matrix input,
      Matrix residual) {
    fc1.forward(activations, outputTokens, input);
    fc2.forwardAdding(residual, activations, outputTokens, gelu(activations, outputTokens, null));
  }

  @Override
  public void backward(
      Activations activations,
      Tokens allTokens,
      Tokens outputTokens,
      Matrix input,
      Matrix gradOutput,
      @Nullable Matrix gradInput,
      float[] gradAdapters) {
    Matrix gradHidden = activations.matrix(Activations.Shared.GRAD_HIDDEN, fc1.outputSize);
    fc2.backward(activations, outputTokens, gradOutput, gradHidden, false);
    Matrix hidden = gelu(activations, outputTokens, gradHidden);
    fc2.addAdapterGradient(activations, outputTokens, hidden, gradOutput, gradAdapters);
    fc1.backward(activations, outputTokens, gradHidden, gradInput, true);
    fc1.addAdapterGradient(activations, outputTokens, input, gradHidden, gradAdapters);
  }

  /**
   * Returns the GELU of the output of fc1. If gradHidden is given, it also turns that into the
   * gradient of fc1's output, in place.
   */
  private Matrix gelu(Activations activations, Tokens tokens, @Nullable Matrix gradHidden) {
    int hiddenSize = fc1.outputSize;
    Matrix preActivation = fc1.output(activations);
    Matrix hidden = activations.matrix(Activations.Shared.HIDDEN, hiddenSize);
    activations.forEachRow(
        tokens,
        hiddenSize,
        row -> {
          float[] derivatives = Scratch.current().derivatives.reserve(1, hiddenSize).row(0);
          Gelu.forward(preActivation.row(row), hidden.row(row), derivatives, hiddenSize);
          if (gradHidden != null) {
            Elementwise.multiply(derivatives, gradHidden.row(row), hiddenSize);
          }
        });
    return hidden;
  }
}
