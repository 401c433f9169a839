package io.trainyard.simd;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** The vectors that this package uses: the widest of this processor. */
public final class VectorWidth {
  public static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  public static final int LANES = FLOATS.length();

  /**
   * {@code index & INDEX} changes no index into the heap's arrays, but proves to the compiler that
   * sums with it cannot overflow. Only then do constant distances become part of a load instead of
   * instructions of their own.
   */
  public static final int INDEX = (1 << 29) - 1;

  private VectorWidth() {}
}
