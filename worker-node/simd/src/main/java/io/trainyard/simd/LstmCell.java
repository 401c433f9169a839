package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;

/**
 * One time step of an LSTM for one item, without the matrix products of {@link LstmWeights}.
 *
 * <pre>
 * candidate  = tanh(gates[0])
 * forgetGate = sigmoid(gates[1])
 * outputGate = sigmoid(gates[2])
 * inputGate  = sigmoid(gates[3])
 * cell       = forgetGate * previousCell + inputGate * candidate
 * hidden     = outputGate * tanh(cell)
 * </pre>
 *
 * <p>The gates have the shape (4, gateStride), in DL4J's order. All other arrays have at least
 * gateStride floats, of which the first hiddenSize count. Not thread-safe.
 */
final class LstmCell {
  static final int GATES = 4;

  // These are the positions of the gates in a row. The candidate is at position 0.
  private static final int FORGET = 1;
  private static final int OUTPUT = 2;
  private static final int INPUT = 3;

  /** Gradients vanish with each step back in time. Smaller ones than this change nothing. */
  private static final float MIN_GRADIENT = 1e-18f;

  /** The padding affects where products are rounded, so it is the same on all processors. */
  private static final int MAX_LANES = 16;

  private final int gateStride;
  private final float[] tanhCell;

  LstmCell(int hiddenSize) {
    this.gateStride = Matrix.roundUp(hiddenSize, Math.max(MAX_LANES, LANES));
    this.tanhCell = new float[gateStride];
  }

  /** Returns the distance between two gates: the hidden size, padded to whole vectors. */
  int gateStride() {
    return gateStride;
  }

  /**
   * Computes the new cell state and hidden state.
   *
   * @param gates holds the pre-activations, and receives the activations
   * @param previousCell may be the same array as {@code cell}
   */
  void forward(float[] gates, float[] previousCell, float[] cell, float[] hidden) {
    Elementwise.tanh(gates, gates, 0, gateStride);
    Elementwise.sigmoid(gates, gates, gateStride, GATES * gateStride);
    for (int i = 0; i < gateStride; i += LANES) {
      FloatVector candidate = FloatVector.fromArray(FLOATS, gates, i);
      FloatVector forgetGate = FloatVector.fromArray(FLOATS, gates, FORGET * gateStride + i);
      FloatVector inputGate = FloatVector.fromArray(FLOATS, gates, INPUT * gateStride + i);
      forgetGate
          .fma(FloatVector.fromArray(FLOATS, previousCell, i), inputGate.mul(candidate))
          .intoArray(cell, i);
    }
    Elementwise.tanh(cell, tanhCell, 0, gateStride);
    for (int i = 0; i < gateStride; i += LANES) {
      FloatVector outputGate = FloatVector.fromArray(FLOATS, gates, OUTPUT * gateStride + i);
      outputGate.mul(FloatVector.fromArray(FLOATS, tanhCell, i)).intoArray(hidden, i);
    }
  }

  /**
   * Backpropagates through one time step.
   *
   * @param gates holds the activations, and receives the gradient of the pre-activations
   * @param gradHidden the gradient of the hidden state, from the next step and the next layer
   * @param gradCell holds the gradient of {@code cell} from the next step, and receives that of
   *     {@code previousCell}
   */
  void backward(
      float[] gates, float[] previousCell, float[] cell, float[] gradHidden, float[] gradCell) {
    Elementwise.flushToZero(gradHidden, gateStride, MIN_GRADIENT);
    Elementwise.flushToZero(gradCell, gateStride, MIN_GRADIENT);
    Elementwise.tanh(cell, tanhCell, 0, gateStride);
    hiddenBackward(gates, gradHidden, gradCell);
    cellBackward(gates, previousCell, gradCell);
  }

  /**
   * Backpropagates through {@code hidden = outputGate * tanh(cell)}.
   *
   * <pre>
   * gradCell += gradHidden * outputGate * (1 - tanh(cell)²)
   * gates[2]  = gradHidden * tanh(cell) * outputGate * (1 - outputGate)
   * </pre>
   */
  private void hiddenBackward(float[] gates, float[] gradHidden, float[] gradCell) {
    FloatVector one = FloatVector.broadcast(FLOATS, 1f);
    for (int i = 0; i < gateStride; i += LANES) {
      FloatVector outputGate = FloatVector.fromArray(FLOATS, gates, OUTPUT * gateStride + i);
      FloatVector tanh = FloatVector.fromArray(FLOATS, tanhCell, i);
      FloatVector gradTanh = FloatVector.fromArray(FLOATS, gradHidden, i).mul(outputGate);
      FloatVector gradFromNextStep = FloatVector.fromArray(FLOATS, gradCell, i);
      gradTanh.fma(one.sub(tanh.mul(tanh)), gradFromNextStep).intoArray(gradCell, i);
      gradTanh.mul(tanh).mul(one.sub(outputGate)).intoArray(gates, OUTPUT * gateStride + i);
    }
  }

  /**
   * Backpropagates through {@code cell = forgetGate * previousCell + inputGate * candidate}.
   *
   * <pre>
   * gates[0] = gradCell * inputGate * (1 - candidate²)
   * gates[1] = gradCell * previousCell * forgetGate * (1 - forgetGate)
   * gates[3] = gradCell * candidate * inputGate * (1 - inputGate)
   * gradCell = gradCell * forgetGate
   * </pre>
   */
  private void cellBackward(float[] gates, float[] previousCell, float[] gradCell) {
    FloatVector one = FloatVector.broadcast(FLOATS, 1f);
    for (int i = 0; i < gateStride; i += LANES) {
      FloatVector candidate = FloatVector.fromArray(FLOATS, gates, i);
      FloatVector forgetGate = FloatVector.fromArray(FLOATS, gates, FORGET * gateStride + i);
      FloatVector inputGate = FloatVector.fromArray(FLOATS, gates, INPUT * gateStride + i);
      FloatVector gradient = FloatVector.fromArray(FLOATS, gradCell, i);
      FloatVector gradCandidate = gradient.mul(inputGate);
      FloatVector gradPreviousCell = gradient.mul(forgetGate);
      gradCandidate.mul(one.sub(candidate.mul(candidate))).intoArray(gates, i);
      gradPreviousCell
          .mul(FloatVector.fromArray(FLOATS, previousCell, i))
          .mul(one.sub(forgetGate))
          .intoArray(gates, FORGET * gateStride + i);
      gradCandidate.mul(candidate).mul(one.sub(inputGate)).intoArray(gates, INPUT * gateStride + i);
      gradPreviousCell.intoArray(gradCell, i);
    }
  }
}
