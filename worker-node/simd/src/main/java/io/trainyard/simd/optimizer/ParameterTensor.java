package io.trainyard.simd.optimizer;

/**
 * Consecutive parameters that are trained, with the shape (rows, columns). A weight has a row for
 * each unit or filter.
 *
 * @param first the index of its first parameter in the network
 * @param decays whether weight decay applies
 */
public record ParameterTensor(int first, int rows, int columns, boolean decays, Update update) {
  /** Which formula changes a tensor. */
  public enum Update {
    /** The {@link UpdateRule} of the step. */
    RULE,
    MUON,
    /**
     * {@link Muon} for a weight whose scale does not matter, because batch normalization follows.
     */
    MUON_WITH_FIXED_NORM
  }

  public int size() {
    return rows * columns;
  }
}
