package io.trainyard.simd;

import io.trainyard.simd.optimizer.ParameterArrays;
import io.trainyard.simd.tile.GemmTile;

/**
 * The working memory of a thread, which all layers share so that it stays in the cache of its core.
 * It holds nothing from one piece of work to the next.
 */
final class Workspace {
  /** The optimizer copies this many parameters at a time, which fit into the L1 cache. */
  static final int UPDATE_BLOCK = 1024;

  private static final ThreadLocal<Workspace> CURRENT = ThreadLocal.withInitial(Workspace::new);

  final Matrix block = new Matrix();
  final Matrix transposed = new Matrix();

  // These cannot reuse the two above, because a matrix keeps its largest height and width.
  final Matrix unitsByInputs = new Matrix();
  final Matrix inputsByUnits = new Matrix();

  final SparsePanel sparsePanel = new SparsePanel();
  final float[] packedLeft = new float[GemmTile.ROWS * GemmTile.DEPTH];
  final MatMul matMul = new MatMul();
  final float[] gradientSums = new float[UPDATE_BLOCK];
  final float[] gradientBlock = new float[UPDATE_BLOCK];
  final ParameterArrays updateBlock =
      new ParameterArrays(new float[UPDATE_BLOCK], 0, new float[2 * UPDATE_BLOCK], 0, UPDATE_BLOCK);

  private final AlignedFloats panelSums = new AlignedFloats();

  private Workspace() {}

  /** Returns room for a result of shape (rows, {@link SparsePanel#WIDTH}). */
  AlignedFloats panelSums(int rows) {
    return panelSums.reserve(rows * SparsePanel.WIDTH);
  }

  static Workspace current() {
    return CURRENT.get();
  }
}
