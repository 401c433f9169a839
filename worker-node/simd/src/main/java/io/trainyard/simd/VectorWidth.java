package io.trainyard.simd;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** The SIMD vectors that this module uses, which are the widest of this processor. */
public final class VectorWidth {
  public static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  public static final int LANES = FLOATS.length();

  /**
   * A mask for array indices. {@code index & INDEX_MASK} changes no index that occurs, but proves
   * to the compiler that sums with it cannot overflow. Only then do constant offsets become part of
   * a load instead of instructions of their own.
   */
  public static final int INDEX_MASK = (1 << 29) - 1;

  private VectorWidth() {}
}
