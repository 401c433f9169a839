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

  /** Errors shrink with each step back; smaller ones change nothing. */
  private static final float SMALLEST_ERROR = 1e-18f;

  /** The padding decides where products are rounded, so it is the same for all processors. */
  private static final int WIDEST_LANES = 16;

  private final int width;
  private final float[] squashed;

  LstmCell(int units) {
    this.width = Matrix.roundUp(units, Math.max(WIDEST_LANES, LANES));
    this.squashed = new float[width];
  }

  /** The distance between two gates: the units, padded to whole vectors. */
  int width() {
    return width;
  }

  /**
   * Computes a step.
   *
   * @param gates their sums; receives their values
   * @param before the state of the cells after the last step; may be the same array as state
   */
  void forward(float[] gates, float[] before, float[] state, float[] output) {
    Elementwise.tanh(gates, gates, 0, width);
    Elementwise.sigmoid(gates, gates, width, GATES * width);
    for (int i = 0; i < width; i += LANES) {
      FloatVector candidate = FloatVector.fromArray(FLOATS, gates, i);
      FloatVector forget = FloatVector.fromArray(FLOATS, gates, width + i);
      FloatVector input = FloatVector.fromArray(FLOATS, gates, 3 * width + i);
      forget
          .fma(FloatVector.fromArray(FLOATS, before, i), input.mul(candidate))
          .intoArray(state, i);
    }
    Elementwise.tanh(state, squashed, 0, width);
    for (int i = 0; i < width; i += LANES) {
      FloatVector gate = FloatVector.fromArray(FLOATS, gates, 2 * width + i);
      gate.mul(FloatVector.fromArray(FLOATS, squashed, i)).intoArray(output, i);
    }
  }

  /**
   * Goes back through a step.
   *
   * @param gates their values; receives the errors of their sums
   * @param stateError that from the next step; receives that for the step before
   */
  void backward(
      float[] gates, float[] before, float[] state, float[] outputError, float[] stateError) {
    Elementwise.flushToZero(outputError, width, SMALLEST_ERROR);
    Elementwise.flushToZero(stateError, width, SMALLEST_ERROR);
    Elementwise.tanh(state, squashed, 0, width);
    backThroughOutput(gates, outputError, stateError);
    backThroughState(gates, before, stateError);
  }

  private void backThroughOutput(float[] gates, float[] outputError, float[] stateError) {
    FloatVector one = FloatVector.broadcast(FLOATS, 1f);
    for (int i = 0; i < width; i += LANES) {
      FloatVector gate = FloatVector.fromArray(FLOATS, gates, 2 * width + i);
      FloatVector state = FloatVector.fromArray(FLOATS, squashed, i);
      FloatVector error = FloatVector.fromArray(FLOATS, outputError, i).mul(gate);
      FloatVector later = FloatVector.fromArray(FLOATS, stateError, i);
      error.fma(one.sub(state.mul(state)), later).intoArray(stateError, i);
      error.mul(state).mul(one.sub(gate)).intoArray(gates, 2 * width + i);
    }
  }

  private void backThroughState(float[] gates, float[] before, float[] stateError) {
    FloatVector one = FloatVector.broadcast(FLOATS, 1f);
    for (int i = 0; i < width; i += LANES) {
      FloatVector candidate = FloatVector.fromArray(FLOATS, gates, i);
      FloatVector forget = FloatVector.fromArray(FLOATS, gates, width + i);
      FloatVector input = FloatVector.fromArray(FLOATS, gates, 3 * width + i);
      FloatVector error = FloatVector.fromArray(FLOATS, stateError, i);
      FloatVector added = error.mul(input);
      FloatVector kept = error.mul(forget);
      added.mul(one.sub(candidate.mul(candidate))).intoArray(gates, i);
      kept.mul(FloatVector.fromArray(FLOATS, before, i))
          .mul(one.sub(forget))
          .intoArray(gates, width + i);
      added.mul(candidate).mul(one.sub(input)).intoArray(gates, 3 * width + i);
      kept.intoArray(stateError, i);
    }
  }
}
