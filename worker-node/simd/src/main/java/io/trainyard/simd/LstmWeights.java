package io.trainyard.simd;

import static io.trainyard.simd.LstmCell.GATES;

import io.trainyard.simd.tile.GemmTile;
import java.util.List;

/**
 * The matrix products of an LSTM. Its parameters are joined into one weight of shape (gatesSize,
 * stackedSize), which is packed once for all time steps. It multiplies the <em>stacked</em> input
 * of a step: the previous hidden state, the input, and a 1 for the bias.
 *
 * <pre>
 * gates       = stacked weightᵀ                              (batch, gatesSize)
 * gradStacked = gradGates weight, without the bias column    (batch, hiddenSize + inputSize)
 * gradWeight  = the sum over all steps of gradGatesᵀ stacked
 * </pre>
 *
 * <p>The network stores the parameters as the input weight (4 hiddenSize, inputSize), the recurrent
 * weight (4 hiddenSize, hiddenSize) and the bias (4 hiddenSize).
 */
final class LstmWeights {
  private final LayerParameters parameters;
  private final int inputSize;
  private final int hiddenSize;
  private final int gateStride;
  private final Matrix weight = new Matrix();
  private final MatMul forwardMatMul = new MatMul();
  private final MatMul backwardMatMul = new MatMul();

  LstmWeights(LayerParameters parameters, int inputSize, int hiddenSize, int gateStride) {
    this.parameters = parameters;
    this.inputSize = inputSize;
    this.hiddenSize = hiddenSize;
    this.gateStride = gateStride;
  }

  int stackedSize() {
    return hiddenSize + inputSize + 1;
  }

  /** Returns the number of pre-activations of all four gates, including their padding. */
  int gatesSize() {
    return GATES * gateStride;
  }

  void packForForward(Splitter splitter) {
    weight.reserve(gatesSize(), stackedSize());
    // There is no gradient here: this visitor copies the parameters into the joined weight.
    GradientReceiver reader =
        (offset, row, from, length, decays) -> parameters.read(offset, row, from, length);
    splitter.forEachRow(
        gatesSize(),
        3L * stackedSize(),
        gateRow -> visitParameters(gateRow, weight.row(gateRow), reader));
    forwardMatMul.packTransposed(weight.whole(), gatesSize(), stackedSize(), splitter);
  }

  void forward(Matrix.Block stacked, int batchSize, Matrix.Block gates) {
    forwardMatMul.multiply(stacked, batchSize, gates, false);
  }

  void packForBackward(Splitter splitter) {
    int columns = parameters.isFirstLayer() ? hiddenSize : hiddenSize + inputSize;
    backwardMatMul.pack(weight.whole(), gatesSize(), columns, splitter);
  }

  void backward(Matrix.Block gradGates, int batchSize, Matrix.Block gradStacked) {
    backwardMatMul.multiply(gradGates, batchSize, gradStacked, false);
  }

  /** Computes gradWeight. Each thread sums over all steps and items for some of its rows. */
  void weightBackward(List<LstmLayer.Step> steps, Layer.Pass pass, GradientReceiver receiver) {
    long cost = (long) steps.size() * pass.batchSize() * stackedSize() / Splitter.PRODUCTS_PER_COPY;
    GradientReceiver layerReceiver =
        (offset, row, from, length, decays) ->
            receiver.accept(parameters.offset() + offset, row, from, length, decays);
    pass.splitter()
        .split(
            gatesSize(),
            Math.max(32, GemmTile.WIDTH),
            cost,
            (from, to) -> {
              Matrix gradWeight = gradWeightRows(from, to - from, steps, pass.batchSize());
              for (int gateRow = from; gateRow < to; gateRow++) {
                visitParameters(gateRow, gradWeight.row(gateRow - from), layerReceiver);
              }
            });
  }

  /** Returns {@code count} rows of gradWeight, in the thread's working memory. */
  private Matrix gradWeightRows(int first, int count, List<LstmLayer.Step> steps, int batchSize) {
    Workspace workspace = Workspace.current();
    Matrix gradWeightTransposed = workspace.block.clear(stackedSize(), count);
    for (int t = steps.size() - 1; t >= 0; t--) {
      workspace.matMul.pack(steps.get(t).gates().from(0, first), batchSize, count, Splitter.NONE);

      workspace.matMul.multiply(
          new Transposed(steps.get(t).stacked().whole()),
          stackedSize(),
          gradWeightTransposed.whole(),
          true);
    }
    return workspace.transposed.transpose(gradWeightTransposed.whole(), stackedSize(), count);
  }

  /**
   * Visits the input weights, the recurrent weights and the bias in a row of the joined weight,
   * each with its offset among the layer's parameters. Rows in the padding between two gates have
   * no parameters, so they stay zero.
   */
  private void visitParameters(int gateRow, float[] row, GradientReceiver visitor) {
    if (gateRow % gateStride < hiddenSize) {
      int rows = GATES * hiddenSize;
      int i = gateRow / gateStride * hiddenSize + gateRow % gateStride;
      visitor.accept(i * inputSize, row, hiddenSize, inputSize, true);
      visitor.accept(rows * inputSize + i * hiddenSize, row, 0, hiddenSize, true);
      visitor.accept(rows * (inputSize + hiddenSize) + i, row, hiddenSize + inputSize, 1, false);
    }
  }
}
