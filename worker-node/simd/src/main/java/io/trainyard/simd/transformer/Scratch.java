package io.trainyard.simd.transformer;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.MatMul;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;

/** The working memory of a thread. It holds nothing from one piece of work to the next. */
final class Scratch {
  private static final ThreadLocal<Scratch> OF_THREAD = ThreadLocal.withInitial(Scratch::new);

  final float[][] slices =
      new float[LoraMatMul.SLICES_AT_ONCE][LoraMatMul.ROWS_AT_ONCE * GemmTile.DEPTH];
  final AlignedFloats panel = new AlignedFloats();
  final MatMul panels = new MatMul();
  final MatMul keys = new MatMul();
  final Matrix gradient = new Matrix();
  final Matrix slopes = new Matrix();
  final Matrix shares = new Matrix();
  final Matrix scoreErrors = new Matrix();

  private Scratch() {}

  static Scratch ofThread() {
    return OF_THREAD.get();
  }
}
