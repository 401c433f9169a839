package io.trainyard.simd.transformer;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * Two linear layers around a GELU. The backward pass computes that again, which saves a quarter of
 * the memory.
 */
record FeedForward(LoraLinear widening, LoraLinear narrowing) implements Sublayer {
  @Override
  public void forward(Activations memory, Tokens all, Tokens wanted, Matrix input, Matrix state) {
    widening.forward(memory, wanted, input);
    narrowing.forwardAdding(state, memory, wanted, activate(memory, wanted, null));
  }

  @Override
  public void backward(
      Activations memory,
      Tokens all,
      Tokens wanted,
      Matrix input,
      Matrix error,
      @Nullable Matrix inputError,
      float[] gradient) {
    Matrix hiddenError = memory.matrix(Activations.Shared.HIDDEN_ERROR, widening.outputSize);
    narrowing.backward(memory, wanted, error, hiddenError, false);
    narrowing.addAdapterGradient(
        memory, wanted, activate(memory, wanted, hiddenError), error, gradient);
    widening.backward(memory, wanted, hiddenError, inputError, true);
    widening.addAdapterGradient(memory, wanted, input, hiddenError, gradient);
  }

  /** Returns the activations, and turns their errors into those of the sums. */
  private Matrix activate(Activations memory, Tokens tokens, @Nullable Matrix errors) {
    int width = widening.outputSize;
    Matrix sums = widening.output(memory);
    Matrix hidden = memory.matrix(Activations.Shared.HIDDEN, width);
    memory.forEachRow(
        tokens,
        width,
        row -> {
          float[] slopes = Scratch.ofThread().slopes.reserve(1, width).row(0);
          Gelu.forward(sums.row(row), hidden.row(row), slopes, width);
          if (errors != null) {
            Elementwise.multiply(slopes, errors.row(row), width);
          }
        });
    return hidden;
  }
}
