package io.trainyard.simd.optimizer;

/**
 * The positions of consecutive parameters and of their optimizer state in two arrays. The kernels
 * read these fields directly, because the accessors of a record would be calls.
 */
public final class ParameterArrays {
  public final float[] values;
  public final float[] state;
  final int valueOffset;

  /** The index in {@link #state} of Adam's first moments, or of the velocities of SGD. */
  final int firstMomentOffset;

  /** The index in {@link #state} of Adam's second moments. SGD ignores it. */
  final int secondMomentOffset;

  public ParameterArrays(
      float[] values,
      int valueOffset,
      float[] state,
      int firstMomentOffset,
      int secondMomentOffset) {
    this.values = values;
    this.valueOffset = valueOffset;
    this.state = state;
    this.firstMomentOffset = firstMomentOffset;
    this.secondMomentOffset = secondMomentOffset;
  }
}
