package io.trainyard.simd.transformer;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * Two linear layers around a GELU. The backward pass computes that again, which saves a quarter of
 * the memory.
 */
record FeedForward(AdaptedLinear widening, AdaptedLinear narrowing) implements Sublayer {
  @Override
  public void forward(Activations pass, Tokens all, Tokens wanted, Matrix input, Matrix state) {
    widening.forward(pass, wanted, input);
    narrowing.addTo(state, pass, wanted, activate(pass, wanted, null));
  }

  @Override
  public void backward(
      Activations pass,
      Tokens all,
      Tokens wanted,
      Matrix input,
      Matrix error,
      @Nullable Matrix inputError,
      float[] gradient) {
    Matrix hiddenError = pass.of(Activations.Shared.HIDDEN_ERROR, widening.outputs);
    narrowing.backward(pass, wanted, error, hiddenError, false);
    narrowing.addGradient(pass, wanted, activate(pass, wanted, hiddenError), error, gradient);
    widening.backward(pass, wanted, hiddenError, inputError, true);
    widening.addGradient(pass, wanted, input, hiddenError, gradient);
  }

  /** Returns the activations, and turns their errors into those of the sums. */
  private Matrix activate(Activations pass, Tokens tokens, @Nullable Matrix errors) {
    int width = widening.outputs;
    Matrix sums = widening.output(pass);
    Matrix hidden = pass.of(Activations.Shared.HIDDEN, width);
    pass.forEachRow(
        tokens,
        width,
        row -> {
          float[] slopes = Scratch.ofThread().gradient.reserve(1, width).row(0);
          Gelu.apply(sums.row(row), hidden.row(row), slopes, width);
          if (errors != null) {
            Elementwise.multiply(slopes, errors.row(row), width);
          }
        });
    return hidden;
  }
}
