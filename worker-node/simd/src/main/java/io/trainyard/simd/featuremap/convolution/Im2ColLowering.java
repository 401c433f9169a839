package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.featuremap.FeatureMap;
import java.util.stream.IntStream;
import jdk.incubator.vector.FloatVector;

/**
 * Copies the pixels under the filter into one row for each output pixel (im2col). It suits every
 * convolution. A row consists of <em>segments</em> that are consecutive in the input: single
 * pixels, or whole rows of the filter if the pixels have no padding.
 */
final class Im2ColLowering implements Lowering {
  private final Conv2d convolution;
  private final FeatureMap paddedInput;
  private final FeatureMap output;
  private final int[] weightIndexes;

  // For each vector of a row, its offset in the item and in the matrix.
  private final int[] inputOffsets;
  private final int[] inputColumns;
  private final int[] outputOffsets;
  private final int[] outputColumns;

  /** For each output pixel, the index of the first pixel that it reads, and its own index. */
  private final int[] inputPixels;

  private final int[] outputPixels;

  Im2ColLowering(Conv2d convolution, FeatureMap input) {
    this.convolution = convolution;
    this.paddedInput =
        input.resized(
            input.height() + 2 * convolution.padding(), input.width() + 2 * convolution.padding());
    this.output = convolution.output(input);
    int columns = convolution.size() * convolution.size() / pixelsPerSegment() * segmentSize();
    this.weightIndexes = IntStream.range(0, columns).map(this::weightIndex).toArray();
    this.inputOffsets = vectors(columns).map(this::inputOffset).toArray();
    this.inputColumns = vectors(columns).map(column -> inputs().index(0, column)).toArray();
    this.outputOffsets = vectors(output.stride()).toArray();
    this.outputColumns =
        vectors(output.stride()).map(column -> outputs().index(0, column)).toArray();
    this.inputPixels =
        IntStream.range(0, output.pixels())
            .map(i -> convolution.stride() * at(i / output.width(), i % output.width()))
            .toArray();
    this.outputPixels = IntStream.range(0, output.pixels()).map(i -> i * output.stride()).toArray();
  }

  private static IntStream vectors(int floats) {
    return IntStream.range(0, floats / LANES).map(i -> i * LANES);
  }

  private int pixelsPerSegment() {
    return paddedInput.stride() == paddedInput.channels() ? convolution.size() : 1;
  }

  private int segmentSize() {
    return Matrix.roundUp(pixelsPerSegment() * paddedInput.channels(), BLOCK);
  }

  private int weightIndex(int column) {
    int pixel = column % segmentSize() / paddedInput.channels();
    int channel = column % segmentSize() % paddedInput.channels();
    return pixel < pixelsPerSegment()
        ? channel * convolution.size() * convolution.size()
            + column / segmentSize() * pixelsPerSegment()
            + pixel
        : -1;
  }

  private int inputOffset(int column) {
    int pixel = column / segmentSize() * pixelsPerSegment();
    return at(pixel / convolution.size(), pixel % convolution.size()) + column % segmentSize();
  }

  private int at(int row, int column) {
    return row * paddedInput.rowSize() + column * paddedInput.stride();
  }

  @Override
  public int stripsPerItem() {
    return output.pixels();
  }

  @Override
  public int tilesPerStrip() {
    return 1;
  }

  @Override
  public FeatureMap paddedInput() {
    return paddedInput;
  }

  @Override
  public FeatureMap paddedOutput() {
    return output;
  }

  @Override
  public BlockedMatrices.Layout inputs() {
    return new BlockedMatrices.Layout(1, MAX_TILES, weightIndexes.length);
  }

  @Override
  public BlockedMatrices.Layout outputs() {
    return new BlockedMatrices.Layout(1, MAX_TILES, output.channels());
  }

  @Override
  public int[] weightIndexes() {
    return weightIndexes;
  }

  @Override
  public float[][] weightTransform() {
    return new float[][] {{1}};
  }

  @Override
  public int biasPoint() {
    return 0;
  }

  @Override
  public void readInput(AlignedFloats input, Strips strips, BlockedMatrices inputs) {
    read(input, inputPixels, inputOffsets, strips, inputs, inputColumns);
  }

  @Override
  public void readGradOutput(AlignedFloats gradOutput, Strips strips, BlockedMatrices gradOutputs) {
    read(gradOutput, outputPixels, outputOffsets, strips, gradOutputs, outputColumns);
  }

  private static void read(
      AlignedFloats item,
      int[] pixels,
      int[] offsets,
      Strips strips,
      BlockedMatrices matrix,
      int[] columns) {
    float[] source = item.array;
    float[] target = matrix.array();
    int first = strips.first();
    int count = strips.count();
    int firstRow = matrix.row(strips.firstRow());
    for (int i = 0; i < offsets.length; i++) {
      int from = item.origin + offsets[i];
      int to = firstRow + columns[i];
      for (int row = 0; row < count; row++) {
        FloatVector.fromArray(FLOATS, source, from + pixels[first + row])
            .intoArray(target, to + row * BlockedMatrices.PANEL);
      }
    }
  }

  @Override
  public void writeOutput(BlockedMatrices outputs, Strips strips, AlignedFloats item) {
    float[] source = outputs.array();
    float[] target = item.array;
    int first = strips.first();
    int count = strips.count();
    int firstRow = outputs.row(strips.firstRow());
    for (int i = 0; i < outputOffsets.length; i++) {
      int from = firstRow + outputColumns[i];
      int to = item.origin + outputOffsets[i];
      for (int row = 0; row < count; row++) {
        FloatVector.fromArray(FLOATS, source, from + row * BlockedMatrices.PANEL)
            .intoArray(target, to + outputPixels[first + row]);
      }
    }
  }

  /** The columns that have no weight are zero, so adding them changes nothing. */
  @Override
  public void addGradInput(BlockedMatrices gradInputs, Strips strips, AlignedFloats gradInput) {
    float[] source = gradInputs.array();
    float[] target = gradInput.array;
    for (int row = 0; row < strips.count(); row++) {
      int from = gradInputs.row(strips.firstRow() + row);
      int to = gradInput.origin + inputPixels[strips.first() + row];
      for (int i = 0; i < inputOffsets.length; i++) {
        FloatVector.fromArray(FLOATS, source, from + inputColumns[i])
            .add(FloatVector.fromArray(FLOATS, target, to + inputOffsets[i]))
            .intoArray(target, to + inputOffsets[i]);
      }
    }
  }
}
