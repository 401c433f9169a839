package io.trainyard.simd;

import static io.trainyard.simd.LstmCell.GATES;

/**
 * The parameters of an LSTM as one matrix, which is packed once for all steps. It multiplies the
 * <em>sources</em> of a step: the output of the step before, the input, and a 1 for the bias. The
 * parameters are the weights of the inputs, those of the outputs, and the biases, each by gate and
 * unit. Not thread-safe.
 */
final class LstmWeights {
  private final LayerParameters parameters;
  private final int inputs;
  private final int units;
  private final int gateWidth;
  private final Matrix byGate = new Matrix();
  private final Matrix gradient = new Matrix();
  private final Matrix bySource = new Matrix();
  private final Panels forward = new Panels();
  private final Panels backward = new Panels();
  private final Panels errors = new Panels();

  LstmWeights(LayerParameters parameters, int inputs, int units, int gateWidth) {
    this.parameters = parameters;
    this.inputs = inputs;
    this.units = units;
    this.gateWidth = gateWidth;
  }

  int sources() {
    return units + inputs + 1;
  }

  /** The sums of all gates, with their padding. */
  int sums() {
    return GATES * gateWidth;
  }

  void startForward() {
    byGate.clear(sums(), sources());
    forEachPiece(
        (parameter, row, from, length, weights) -> parameters.read(parameter, row, from, length));
    forward.packTransposed(byGate.whole(), sums(), sources());
  }

  void computeSums(Matrix sources, int items, Matrix sums) {
    forward.multiply(sources.whole(), items, sums.reserve(items, sums()).whole(), false);
  }

  void startBackward() {
    backward.pack(byGate.whole(), sums(), sourcesWithError());
    gradient.clear(sources(), sums());
  }

  /** Adds the gradient of a step, and computes the error of its sources. */
  void goBack(Matrix sources, Matrix sumErrors, int items, Matrix sourceErrors) {
    backward.multiply(sumErrors.whole(), items, sourceErrors.whole(), false);
    errors.pack(sumErrors.whole(), items, sums());
    bySource.transpose(sources.whole(), items, sources());
    errors.multiply(bySource.whole(), sources(), gradient.whole(), true);
  }

  void passGradient(GradientReceiver receiver) {
    byGate.transpose(gradient.whole(), sources(), sums());
    forEachPiece(
        (parameter, row, from, length, weights) ->
            receiver.accept(parameters.first() + parameter, row, from, length, weights));
  }

  private int sourcesWithError() {
    return parameters.ofFirstLayer() ? units : units + inputs;
  }

  /** Visits the three pieces of each row, with the index of each among the layer's parameters. */
  private void forEachPiece(GradientReceiver visitor) {
    int rows = GATES * units;
    for (int i = 0; i < rows; i++) {
      float[] row = byGate.row(i / units * gateWidth + i % units);
      visitor.accept(i * inputs, row, units, inputs, true);
      visitor.accept(rows * inputs + i * units, row, 0, units, true);
      visitor.accept(rows * (inputs + units) + i, row, units + inputs, 1, false);
    }
  }
}
