package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;

import jdk.incubator.vector.FloatVector;

/**
 * What an LSTM computes for one item and step, apart from the matrix products. The gates are in
 * DL4J's order: candidate, forget, output, input. Not thread-safe.
 */
final class LstmCell {
  static final int GATES = 4;

  // These are the positions of the gates in a row. The candidate is at position 0.
  private static final int FORGET = 1;
  private static final int OUTPUT = 2;
  private static final int INPUT = 3;

  /** Errors shrink with each step back; smaller ones change nothing. */
  private static final float MIN_GRADIENT = 1e-18f;

  /** The padding decides where products are rounded, so it is the same for all processors. */
  private static final int MAX_LANES = 16;

  private final int gateStride;
  private final float[] tanhCell;

  LstmCell(int hiddenSize) {
    this.gateStride = Matrix.roundUp(hiddenSize, Math.max(MAX_LANES, LANES));
    this.tanhCell = new float[gateStride];
  }

  /** The distance between two gates: the units, padded to whole vectors. */
  int gateStride() {
    return gateStride;
  }

  /**
   * Computes a step.
   *
   * @param gates their sums; receives their values
   * @param previousCell the state of the cells after the last step; may be the same array as state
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
   * Goes back through a step.
   *
   * @param gates their values; receives the errors of their sums
   * @param gradCell that from the next step; receives that for the step before
   */
  void backward(
      float[] gates, float[] previousCell, float[] cell, float[] gradHidden, float[] gradCell) {
    Elementwise.flushToZero(gradHidden, gateStride, MIN_GRADIENT);
    Elementwise.flushToZero(gradCell, gateStride, MIN_GRADIENT);
    Elementwise.tanh(cell, tanhCell, 0, gateStride);
    hiddenBackward(gates, gradHidden, gradCell);
    cellBackward(gates, previousCell, gradCell);
  }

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
