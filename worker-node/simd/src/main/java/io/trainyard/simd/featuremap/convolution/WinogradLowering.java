package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.featuremap.FeatureMap;
import java.util.stream.IntStream;

/**
 * Winograd's algorithm F(4x4, 3x3) (Lavin and Gray, 2016). For the 6x6 pixels d under a tile and a
 * 3x3 filter g, the tile's 4x4 outputs are:
 *
 * <pre>
 * Aᵀ [the sum over the channels of (G g Gᵀ) * (Bᵀ d B)] A
 * </pre>
 *
 * <p>This takes 36 multiplications for each channel and filter instead of 144, also in both
 * products of the backward pass. A strip is one row of tiles. It is transformed vertically as a
 * whole, and horizontally tile by tile.
 */
final class WinogradLowering implements Lowering {
  static final int TILE = 4;
  static final int SIDE = 6;
  static final int POINTS = SIDE * SIDE;

  /** With fewer channels, the transforms take longer than they save. */
  private static final int MIN_CHANNELS = 8;

  private final int tilesAcross;
  private final WinogradSide input;
  private final WinogradSide output;

  WinogradLowering(Conv2d convolution, FeatureMap in) {
    FeatureMap out = convolution.output(in);
    int height = Matrix.roundUp(out.height(), TILE);
    int width = Matrix.roundUp(out.width(), TILE);
    this.tilesAcross = width / TILE;
    this.input = new WinogradSide(in.resized(height + 2, width + 2), tilesAcross);
    this.output = new WinogradSide(out.resized(height, width), tilesAcross);
  }

  static boolean suits(Conv2d convolution, FeatureMap input) {
    FeatureMap output = convolution.output(input);
    return convolution.size() == 3
        && convolution.stride() == 1
        && input.channels() >= MIN_CHANNELS
        && input.stride() % BLOCK == 0
        && output.pixels() > TILE
        && output.width() <= TILE * MAX_TILES;
  }

  @Override
  public int stripsPerItem() {
    return output.map.height() / TILE;
  }

  @Override
  public int tilesPerStrip() {
    return tilesAcross;
  }

  @Override
  public FeatureMap paddedInput() {
    return input.map;
  }

  @Override
  public FeatureMap paddedOutput() {
    return output.map;
  }

  @Override
  public BlockedMatrices.Layout inputs() {
    return input.layout;
  }

  @Override
  public BlockedMatrices.Layout outputs() {
    return output.layout;
  }

  @Override
  public int[] weightIndexes() {
    return IntStream.range(0, input.map.stride())
        .map(channel -> channel < input.map.channels() ? 9 * channel : -1)
        .toArray();
  }

  @Override
  public float[][] weightTransform() {
    double[][] g = WinogradTransforms.WEIGHTS;
    float[][] transform = new float[POINTS][9];
    for (int point = 0; point < POINTS; point++) {
      for (int i = 0; i < 9; i++) {
        transform[point][i] = (float) (g[point / SIDE][i / 3] * g[point % SIDE][i % 3]);
      }
    }
    return transform;
  }

  /** The second column of Aᵀ consists of ones. */
  @Override
  public int biasPoint() {
    return SIDE + 1;
  }

  @Override
  public void readInput(AlignedFloats item, Strips strips, BlockedMatrices inputs) {
    AlignedFloats strip = input.strip();
    for (int i = 0; i < strips.count(); i++) {
      WinogradTransforms.input(
          item.array,
          input.start(item, strips.first() + i),
          input.itemColumns,
          strip.array,
          strip.origin,
          input.stripColumns);
      WinogradTransforms.input(
          strip.array,
          strip.origin,
          input.stripRows,
          inputs.array(),
          row(inputs, strips, i),
          input.points);
    }
  }

  @Override
  public void writeOutput(BlockedMatrices outputs, Strips strips, AlignedFloats item) {
    AlignedFloats strip = output.strip();
    for (int i = 0; i < strips.count(); i++) {
      WinogradTransforms.output(
          outputs.array(),
          row(outputs, strips, i),
          output.points,
          strip.array,
          strip.origin,
          output.stripRows);
      WinogradTransforms.output(
          strip.array,
          strip.origin,
          output.stripColumns,
          item.array,
          output.start(item, strips.first() + i),
          output.itemColumns);
    }
  }

  @Override
  public void readGradOutput(AlignedFloats item, Strips strips, BlockedMatrices gradOutputs) {
    AlignedFloats strip = output.strip();
    for (int i = 0; i < strips.count(); i++) {
      WinogradTransforms.gradOutput(
          item.array,
          output.start(item, strips.first() + i),
          output.itemColumns,
          strip.array,
          strip.origin,
          output.stripColumns);
      WinogradTransforms.gradOutput(
          strip.array,
          strip.origin,
          output.stripRows,
          gradOutputs.array(),
          row(gradOutputs, strips, i),
          output.points);
    }
  }

  @Override
  public void addGradInput(BlockedMatrices gradInputs, Strips strips, AlignedFloats item) {
    AlignedFloats strip = input.strip();
    for (int i = 0; i < strips.count(); i++) {
      WinogradTransforms.clear(strip.array, strip.origin, input.stripStart);
      WinogradTransforms.gradInput(
          gradInputs.array(),
          row(gradInputs, strips, i),
          input.points,
          strip.array,
          strip.origin,
          input.stripRows);
      WinogradTransforms.gradInput(
          strip.array,
          strip.origin,
          input.stripColumns,
          item.array,
          input.start(item, strips.first() + i),
          input.itemColumns);
    }
  }

  private int row(BlockedMatrices matrices, Strips strips, int strip) {
    return matrices.row(strips.firstRow() + strip * tilesAcross);
  }
}
