package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.PANEL;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.POINT_STRIDE;
import static io.trainyard.simd.featuremap.convolution.WinogradLowering.POINTS;
import static io.trainyard.simd.featuremap.convolution.WinogradLowering.SIDE;
import static io.trainyard.simd.featuremap.convolution.WinogradLowering.TILE;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.featuremap.FeatureMap;
import io.trainyard.simd.featuremap.convolution.WinogradTransforms.Walk;
import java.util.stream.IntStream;

/**
 * Where the transforms find the input or the output of a {@link WinogradLowering}: in the item, in
 * the strip that lies between the vertical and the horizontal transform, and in the matrices.
 *
 * <p>The six rows of the strip are as far apart as the points of the matrices, so that one kernel
 * with a constant stride serves both. Its pixels are six blocks apart. The point stride in blocks
 * has no common divisor with six, so the rows interleave without overlapping or leaving gaps.
 */
final class WinogradSide {
  private static final int STRIP_PIXEL = SIDE * BLOCK;

  final FeatureMap map;
  final BlockedMatrices.Layout layout;

  // The vertical transform visits these columns.
  final Walk itemColumns;
  final int[] stripColumns;

  // The horizontal transform visits the six rows of each tile.
  final Walk stripRows;
  final int[] points;

  /** The first two pixels of each row of the strip, which no earlier tile has written. */
  final int[] stripStart;

  @FunctionalInterface
  private interface Index {
    int of(int row, int place, int channel);
  }

  WinogradSide(FeatureMap map, int tilesAcross) {
    this.map = map;
    this.layout = new BlockedMatrices.Layout(POINTS, Lowering.MAX_TILES, map.channels());
    Index inMatrices = (row, tile, channel) -> layout.index(row * SIDE, channel) + tile * PANEL;
    Index ofTile = (row, tile, channel) -> inStrip(row, tile * TILE, channel);
    Index inItem = (row, pixel, channel) -> pixel * map.stride() + channel;
    this.itemColumns = new Walk(visit(1, map.width(), inItem), map.rowSize());
    this.stripColumns = visit(1, map.width(), this::inStrip);
    this.stripRows = new Walk(visit(SIDE, tilesAcross, ofTile), STRIP_PIXEL);
    this.points = visit(SIDE, tilesAcross, inMatrices);
    this.stripStart = visit(SIDE, 2, this::inStrip);
  }

  int start(AlignedFloats item, int strip) {
    return item.origin + strip * TILE * map.rowSize();
  }

  AlignedFloats strip() {
    return ConvolutionMemory.current().strip(SIDE * (POINT_STRIDE + map.rowSize()));
  }

  private int inStrip(int row, int pixel, int channel) {
    return row * POINT_STRIDE
        + (channel / BLOCK * map.width() + pixel) * STRIP_PIXEL
        + channel % BLOCK;
  }

  private int[] visit(int rows, int places, Index index) {
    int vectors = map.stride() / LANES;
    return IntStream.range(0, rows * places * vectors)
        .map(i -> index.of(i / vectors / places, i / vectors % places, i % vectors * LANES))
        .toArray();
  }
}
