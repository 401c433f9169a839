package io.trainyard.simd.optimizer;

/**
 * Consecutive parameters that are trained, with the shape (rows, columns). A weight has a row for
 * each unit or filter. The master and DL4J's fallback use it, so it must load without the Vector
 * API.
 *
 * @param first the index of its first parameter in the network
 * @param decays whether weight decay applies
 * @param muonRate multiplies the learning rate of its group, if Muon trains it
 */
public record ParameterTensor(
    int first, int rows, int columns, boolean decays, Update update, double muonRate) {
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

  /** Counts the multiply-adds of a step of Muon; 0 if that does not train this tensor. */
  public long muonMultiplyAdds() {
    long side = Math.min(rows, columns);
    return update == Update.RULE
        ? 0
        : Muon.NEWTON_SCHULZ_STEPS * side * (2L * size() + side * side);
  }

  /** Returns the factor by which a step of Muon multiplies this weight, if it has this norm. */
  public double muonDecayFactor(double norm, double learningRate, double weightDecay) {
    return update == Update.MUON_WITH_FIXED_NORM
        ? Math.sqrt(rows) / (norm + Muon.EPSILON)
        : 1 - learningRate * weightDecay;
  }

  public int size() {
    return rows * columns;
  }
}
