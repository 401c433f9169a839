package io.trainyard.simd.transformer;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Panels;
import io.trainyard.simd.tile.Tile;

/** The working memory of a thread. It holds nothing from one piece of work to the next. */
final class Scratch {
  private static final ThreadLocal<Scratch> OF_THREAD = ThreadLocal.withInitial(Scratch::new);

  final float[][] slices =
      new float[AdaptedProduct.SLICES_AT_ONCE][AdaptedProduct.ROWS_AT_ONCE * Tile.DEPTH];
  final AlignedFloats panel = new AlignedFloats();
  final Panels panels = new Panels();
  final Panels keys = new Panels();
  final Matrix gradient = new Matrix();
  final Matrix slopes = new Matrix();
  final Matrix shares = new Matrix();
  final Matrix scoreErrors = new Matrix();

  private Scratch() {}

  static Scratch ofThread() {
    return OF_THREAD.get();
  }
}
