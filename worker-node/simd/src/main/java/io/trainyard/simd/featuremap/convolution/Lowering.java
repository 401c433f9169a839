package io.trainyard.simd.featuremap.convolution;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.featuremap.FeatureMap;

/**
 * Turns a convolution into matrix products. It works on <em>strips</em> of tiles, and on a copy of
 * the item that has a margin. The backward methods are the transposes of the forward ones.
 * Thread-safe.
 */
sealed interface Lowering permits Im2ColLowering, WinogradLowering {
  /** The matrices have at most this many rows, so that they stay in the processor's cache. */
  int MAX_TILES = 64;

  /** Consecutive strips of an item, and the row of their first tile in the matrices. */
  record Strips(int first, int count, int firstRow) {}

  int stripsPerItem();

  int tilesPerStrip();

  /** Returns the shape of the input with its padding, and with the margin that whole tiles need. */
  FeatureMap paddedInput();

  FeatureMap paddedOutput();

  BlockedMatrices.Layout inputs();

  BlockedMatrices.Layout outputs();

  /** Returns, for each column of the inputs, the index of its first weight in a filter, or -1. */
  int[] weightIndexes();

  /**
   * Returns the matrix that turns consecutive weights of a filter into one weight for each point.
   */
  float[][] weightTransform();

  /** Returns the point that is added to each output of its tile. */
  int biasPoint();

  void readInput(AlignedFloats input, Strips strips, BlockedMatrices inputs);

  void writeOutput(BlockedMatrices outputs, Strips strips, AlignedFloats output);

  void readGradOutput(AlignedFloats gradOutput, Strips strips, BlockedMatrices gradOutputs);

  /** The gradInput must be zero before the first strip, and the strips must come in order. */
  void addGradInput(BlockedMatrices gradInputs, Strips strips, AlignedFloats gradInput);
}
