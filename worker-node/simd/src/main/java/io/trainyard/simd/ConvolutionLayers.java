package io.trainyard.simd;

import java.util.ArrayList;
import java.util.List;

/**
 * Convolutions of 3x3 pixels, each followed by 2x2 max pooling and ReLU. One item at a time passes
 * all of them, so its numbers stay in the processor's cache. Not thread-safe.
 *
 * <p>Inputs, outputs and errors are ordered by item, channel, row, column. The parameters of each
 * convolution are its biases, then its weights by filter, channel, row, column.
 */
public final class ConvolutionLayers {
  /** Vectors are read and written whole, even at the end of an array. */
  private static final int SLACK = Math.max(ConvolutionForward.BLOCK, WeightedPatches.STRIP);

  /** The layers keep the parameters in several orders, with indexes between them. */
  private static final int COPIES_OF_PARAMETERS = 5;

  private final List<ConvolutionShape> shapes = new ArrayList<>();

  /** Created by the first batch: layers that are never used take no memory. */
  private final List<Layer> layers = new ArrayList<>();

  /** The input of each item of the batch. Like the layers' lists, it grows to the largest batch. */
  private final List<float[]> inputs = new ArrayList<>();

  private static final class Layer {
    final ConvolutionShape shape;
    final int firstParameter;
    final ConvolutionForward forward;
    final ConvolutionGradient gradient;
    final ConvolutionInputError inputError;
    final List<float[]> inputs;
    final List<float[]> outputs = new ArrayList<>();
    final List<float[]> winners = new ArrayList<>();
    final float[] outputError;

    Layer(ConvolutionShape shape, int firstParameter, List<float[]> inputs) {
      this.shape = shape;
      this.firstParameter = firstParameter;
      this.forward = new ConvolutionForward(shape);
      this.gradient = ConvolutionGradient.of(shape);
      this.inputError = new ConvolutionInputError(shape);
      this.inputs = inputs;
      this.outputError = new float[shape.outputs() + SLACK];
    }
  }

  /**
   * @param filters of each convolution; at least one
   * @throws IllegalArgumentException if the items are too small for so many convolutions
   */
  public ConvolutionLayers(int channels, int height, int width, List<Integer> filters) {
    shapes.add(new ConvolutionShape(height, width, channels, filters.get(0)));
    filters.stream()
        .skip(1)
        .forEach(count -> shapes.add(shapes.get(shapes.size() - 1).next(count)));
  }

  public int parameters() {
    return shapes.stream().mapToInt(ConvolutionShape::parameters).sum();
  }

  /** The number of inputs for each item. */
  public int inputs() {
    return shapes.get(0).inputs();
  }

  /** The number of outputs for each item. */
  public int outputs() {
    return shapes.get(shapes.size() - 1).outputs();
  }

  /** The heap that the layers need for a batch, and keep afterwards. */
  public long bytes(long items) {
    long results = shapes.stream().mapToLong(shape -> 2L * shape.outputs()).sum();
    // One item's errors take about as much as two more items.
    long numbers = (items + 2) * (inputs() + results) + (long) COPIES_OF_PARAMETERS * parameters();
    return Float.BYTES * numbers;
  }

  /** Computes the output of a batch, and keeps what {@link #backward} needs. */
  public void forward(float[] parameters, float[] input, int items, float[] output) {
    makeRoom(items);
    layers.forEach(layer -> layer.forward.load(parameters, layer.firstParameter));
    ConvolutionShape first = shapes.get(0);
    int pixels = first.height() * first.width();
    for (int item = 0; item < items; item++) {
      transpose(input, item * first.inputs(), first.channels(), pixels, inputs.get(item), 0);
      for (Layer layer : layers) {
        layer.forward.apply(
            layer.inputs.get(item), layer.outputs.get(item), layer.winners.get(item));
      }
      ConvolutionShape end = last().shape;
      transpose(
          last().outputs.get(item), 0, end.windows(), end.filters(), output, item * outputs());
    }
  }

  /**
   * Computes the gradient after {@link #forward} with the same parameters and items.
   *
   * @param gradient receives the sum over the items
   */
  public void backward(float[] parameters, float[] outputError, int items, float[] gradient) {
    for (Layer layer : layers) {
      layer.gradient.clear();
      layer.inputError.load(parameters, layer.firstParameter);
    }
    ConvolutionShape end = last().shape;
    for (int item = 0; item < items; item++) {
      transpose(outputError, item * outputs(), end.filters(), end.windows(), last().outputError, 0);
      backward(item);
    }
    layers.forEach(layer -> layer.gradient.copyTo(gradient, layer.firstParameter));
  }

  private void backward(int item) {
    for (int i = layers.size() - 1; i >= 0; i--) {
      Layer layer = layers.get(i);
      float[] winners = layer.winners.get(item);
      layer.gradient.add(layer.inputs.get(item), winners, layer.outputError);
      if (i > 0) {
        layer.inputError.apply(winners, layer.outputError, layers.get(i - 1).outputError);
      }
    }
  }

  private void makeRoom(int items) {
    for (ConvolutionShape shape : shapes.subList(layers.size(), shapes.size())) {
      layers.add(
          layers.isEmpty()
              ? new Layer(shape, 0, inputs)
              : new Layer(
                  shape, last().firstParameter + last().shape.parameters(), last().outputs));
    }
    while (inputs.size() < items) {
      inputs.add(new float[inputs() + SLACK]);
      for (Layer layer : layers) {
        layer.outputs.add(new float[layer.shape.outputs() + SLACK]);
        layer.winners.add(new float[layer.shape.outputs() + SLACK]);
      }
    }
  }

  private Layer last() {
    return layers.get(layers.size() - 1);
  }

  private static void transpose(
      float[] source, int from, int rows, int columns, float[] target, int to) {
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < columns; column++) {
        target[to + column * rows + row] = source[from + row * columns + column];
      }
    }
  }
}
