package io.trainyard.simd.transformer;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.MatMul;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;

/** The working memory of a thread. It holds nothing from one piece of work to the next. */
final class Scratch {
  private static final ThreadLocal<Scratch> CURRENT = ThreadLocal.withInitial(Scratch::new);

  final float[][] slices =
      new float[LoraMatMul.SLICES_AT_ONCE][LoraMatMul.ROWS_AT_ONCE * GemmTile.DEPTH];
  final AlignedFloats panel = new AlignedFloats();
  final MatMul matMul = new MatMul();
  final MatMul keyMatMul = new MatMul();
  final Matrix gradFactor = new Matrix();
  final Matrix derivatives = new Matrix();
  final Matrix attentionWeights = new Matrix();
  final Matrix gradScores = new Matrix();

  private Scratch() {}

  static Scratch current() {
    return CURRENT.get();
  }
}
