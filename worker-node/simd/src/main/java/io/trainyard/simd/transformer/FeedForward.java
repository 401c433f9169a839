package io.trainyard.simd.transformer;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * Two linear layers around a GELU. The backward pass computes that again, which saves a quarter of
 * the memory.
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

  /** Returns the activations, and turns their errors into those of the sums. */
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
