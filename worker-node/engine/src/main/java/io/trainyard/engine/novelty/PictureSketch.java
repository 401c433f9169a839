package io.trainyard.engine.novelty;

import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.List;
import java.util.Optional;

/**
 * The novelty features of a picture without an encoder: for each cell of a coarse grid, the mean
 * colour and the mean horizontal and vertical gradient. Unlike pixels, they hardly change with
 * small shifts. Model files store this record under these names.
 */
public record PictureSketch(int rows, int columns, int channels) implements NoveltyFeatures {

  private static final int GRID = 4;

  /** This weight makes edges count about as much as colours. */
  private static final float EDGE_WEIGHT = 8;

  public PictureSketch {
    NoveltyDetector.require(rows > GRID && columns > GRID && (channels == 1 || channels == 3));
  }

  /** Returns empty if the items are not pictures, or are too small for the grid. */
  public static Optional<PictureSketch> forShape(ItemShape shape) {
    return shape.pictureChannels() > 0 && Math.min(shape.length(0), shape.length(1)) > GRID
        ? Optional.of(new PictureSketch(shape.length(0), shape.length(1), shape.pictureChannels()))
        : Optional.empty();
  }

  @Override
  public int size() {
    return (channels + 2) * GRID * GRID;
  }

  @Override
  public boolean fits(ItemShape input) {
    return forShape(input).equals(Optional.of(this));
  }

  /**
   * Leaves out the last row and column, which have no neighbours, and pixels that do not fill a
   * cell.
   */
  private static int cellSize(int length) {
    return (length - 1) / GRID;
  }

  @Override
  public float[] of(float[] item) {
    float[] sketch = new float[size()];
    float pixelWeight = 1f / (cellSize(rows) * cellSize(columns));
    for (int row = 0; row < GRID * cellSize(rows); row++) {
      for (int column = 0; column < GRID * cellSize(columns); column++) {
        int cellIndex = row / cellSize(rows) * GRID + column / cellSize(columns);
        addPixel(item, (row * columns + column) * channels, pixelWeight, sketch, cellIndex);
      }
    }
    return sketch;
  }

  private void addPixel(float[] item, int pixel, float pixelWeight, float[] sketch, int cellIndex) {
    float edgeWeight = pixelWeight * EDGE_WEIGHT / channels;
    for (int channel = 0; channel < channels; channel++) {
      int index = pixel + channel;
      sketch[channel * GRID * GRID + cellIndex] += pixelWeight * item[index];
      sketch[channels * GRID * GRID + cellIndex] +=
          edgeWeight * Math.abs(item[index + channels] - item[index]);
      sketch[(channels + 1) * GRID * GRID + cellIndex] +=
          edgeWeight * Math.abs(item[index + columns * channels] - item[index]);
    }
  }

  @Override
  public String addTo(OnnxGraph graph, String items) {
    String pixels = graph.reshape(items, -1, rows, columns, channels);
    String planes = graph.transpose(pixels, 0, 3, 1, 2);
    String here = shifted(graph, planes, 0, 0);
    List<String> layers =
        List.of(
            here,
            edges(graph, here, shifted(graph, planes, 0, 1)),
            edges(graph, here, shifted(graph, planes, 1, 0)));
    long[] cell = {cellSize(rows), cellSize(columns)};
    String means =
        graph.add(
            "AveragePool",
            List.of(graph.concat(1, layers)),
            OnnxAttribute.of("kernel_shape", cell),
            OnnxAttribute.of("strides", cell));
    return graph.apply("Flatten", means);
  }

  private String shifted(OnnxGraph graph, String planes, long down, long right) {
    String ends =
        graph.integers(
            down + (long) GRID * cellSize(rows), right + (long) GRID * cellSize(columns));
    return graph.apply("Slice", planes, graph.integers(down, right), ends, graph.integers(2, 3));
  }

  private String edges(OnnxGraph graph, String here, String neighbours) {
    String differences = graph.apply("Abs", graph.apply("Sub", neighbours, here));
    return graph.apply(
        "Mul",
        graph.apply("ReduceSum", differences, graph.integers(1)),
        graph.scalar(EDGE_WEIGHT / channels));
  }
}
