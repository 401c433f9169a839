package io.trainyard.simd;

import static io.trainyard.simd.LstmCell.GATES;

import io.trainyard.simd.tile.GemmTile;
import java.util.List;

/**
 * The parameters of an LSTM as one matrix, which is packed once for all steps. It multiplies the
 * <em>sources</em> of a step: the output of the step before, the input, and a 1 for the bias. The
 * parameters are the weights of the inputs, those of the outputs, and the biases, each by gate and
 * unit.
 */
final class LstmWeights {
  private final LayerParameters parameters;
  private final int inputs;
  private final int units;
  private final int gateWidth;
  private final Matrix byGate = new Matrix();
  private final MatMul forward = new MatMul();
  private final MatMul backward = new MatMul();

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

  void startForward(Splitter splitter) {
    byGate.reserve(sums(), sources());
    GradientReceiver reader =
        (parameter, row, from, length, weights) -> parameters.read(parameter, row, from, length);
    splitter.forEachRow(sums(), 3L * sources(), sum -> visitPieces(sum, byGate.row(sum), reader));
    forward.packTransposed(byGate.whole(), sums(), sources(), splitter);
  }

  void computeSums(Matrix.Block sources, int items, Matrix.Block sums) {
    forward.multiply(sources, items, sums, false);
  }

  void startBackward(Splitter splitter) {
    int withError = parameters.isFirstLayer() ? units : units + inputs;
    backward.pack(byGate.whole(), sums(), withError, splitter);
  }

  void computeErrors(Matrix.Block sumErrors, int items, Matrix.Block sourceErrors) {
    backward.multiply(sumErrors, items, sourceErrors, false);
  }

  /** Each thread adds up all steps and items for some of the sums. */
  void passGradient(List<LstmLayer.Step> steps, Layer.Pass pass, GradientReceiver receiver) {
    long cost = (long) steps.size() * pass.batchSize() * sources() / Splitter.PRODUCTS_PER_COPY;
    GradientReceiver ofLayer =
        (parameter, row, from, length, weights) ->
            receiver.accept(parameters.offset() + parameter, row, from, length, weights);
    pass.splitter()
        .split(
            sums(),
            Math.max(32, GemmTile.WIDTH),
            cost,
            (from, to) -> {
              Matrix gradient = gradientOf(from, to - from, steps, pass.batchSize());
              for (int sum = from; sum < to; sum++) {
                visitPieces(sum, gradient.row(sum - from), ofLayer);
              }
            });
  }

  /** Returns a row for each of these sums. */
  private Matrix gradientOf(int first, int count, List<LstmLayer.Step> steps, int items) {
    Workspace workspace = Workspace.ofThread();
    Matrix gradient = workspace.block.clear(sources(), count);
    for (int t = steps.size() - 1; t >= 0; t--) {
      workspace.panels.pack(steps.get(t).gates().from(0, first), items, count, Splitter.NONE);

      workspace.panels.multiply(
          new Transposed(steps.get(t).sources().whole()), sources(), gradient.whole(), true);
    }
    return workspace.transposed.transpose(gradient.whole(), sources(), count);
  }

  /**
   * Visits the three pieces of a sum's row, with the index of each among the layer's parameters.
   * The padding between the gates has none, so its rows stay zero.
   */
  private void visitPieces(int sum, float[] row, GradientReceiver visitor) {
    if (sum % gateWidth < units) {
      int rows = GATES * units;
      int i = sum / gateWidth * units + sum % gateWidth;
      visitor.accept(i * inputs, row, units, inputs, true);
      visitor.accept(rows * inputs + i * units, row, 0, units, true);
      visitor.accept(rows * (inputs + units) + i, row, units + inputs, 1, false);
    }
  }
}
