package io.trainyard.simd;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The convolutions of 3x3 pixels with which a network starts, each followed by 2x2 max pooling and
 * ReLU. One item at a time passes all of them, so its numbers stay in the processor's cache.
 *
 * <p>Inputs, outputs and errors are ordered by channel, row, column. The parameters of each
 * convolution are its biases, then its weights by filter, channel, row, column.
 */
final class ConvolutionLayers implements Layer {
  /** Vectors are read and written whole, even at the end of an array. */
  private static final int SLACK = WeightedPatches.STRIP;

  /** The layers keep the parameters in several orders, with indexes between them. */
  private static final int COPIES_OF_PARAMETERS = 8;

  private final LayerParameters parameters;
  private final List<ConvolutionShape> shapes = new ArrayList<>();

  // The first pass that needs them creates these: layers that are never used take no memory.
  private final List<ConvolutionForward> forwards = new ArrayList<>();
  private final List<Backward> backwards = new ArrayList<>();
  private float[] values = {};

  // For gather: between the order of other layers and that inside, in which the channel is last.
  private int[] inputOrder = {};
  private int[] outputOrder = {};
  private int[] errorOrder = {};

  /** What the backward pass needs of each item. A prediction uses the first one for all items. */
  private final List<Item> items = new ArrayList<>();

  private final Matrix output = new Matrix();

  /** The input of each convolution and the output of the last one, and the winners of each. */
  private record Item(List<float[]> pictures, List<float[]> winners) {}

  @SuppressWarnings("ArrayRecordComponent")
  private record Backward(
      ConvolutionGradient gradient, ConvolutionInputError inputError, float[] outputError) {}

  /**
   * @param picture its channels, rows and columns
   * @param filters of each convolution; at least one
   * @throws IllegalArgumentException if the items are too small for so many convolutions
   */
  ConvolutionLayers(LayerParameters parameters, List<Integer> picture, List<Integer> filters) {
    this.parameters = parameters;
    shapes.add(
        new ConvolutionShape(picture.get(1), picture.get(2), picture.get(0), filters.get(0)));
    filters.stream().skip(1).forEach(count -> shapes.add(last().next(count)));
  }

  @Override
  public int parameters() {
    return firstParameter(shapes.size());
  }

  @Override
  public int outputs() {
    return last().outputs();
  }

  @Override
  public long heapNumbers(int count) {
    long results = shapes.stream().mapToLong(shape -> 2L * shape.outputs()).sum();
    // One more item, for the errors and the indexes of the transpositions.
    return (count + 1) * (shapes.get(0).inputs() + results + outputs())
        + (long) COPIES_OF_PARAMETERS * parameters();
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    loadParameters();
    output.reserve(pass.items(), outputs());
    for (int index = 0; index < pass.items(); index++) {
      Item item = item(pass.learning() ? index : 0);
      gather(input.row(index), inputOrder, item.pictures.get(0));
      for (int i = 0; i < shapes.size(); i++) {
        forwards.get(i).apply(item.pictures.get(i), item.pictures.get(i + 1), item.winners.get(i));
      }
      gather(item.pictures.get(shapes.size()), outputOrder, output.row(index));
    }
    return output;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    startBackward();
    for (int index = 0; index < pass.items(); index++) {
      gather(error.row(index), errorOrder, backwards.get(shapes.size() - 1).outputError);
      backward(items.get(index));
    }
    for (int i = 0; i < shapes.size(); i++) {
      int biases = firstParameter(i);
      int weights = biases + shapes.get(i).filters();
      backwards.get(i).gradient.copyTo(values, biases);
      gradient.accept(parameters.first() + biases, values, biases, weights - biases, false);
      gradient.accept(
          parameters.first() + weights, values, weights, firstParameter(i + 1) - weights, true);
    }
    return error;
  }

  private void backward(Item item) {
    for (int i = shapes.size() - 1; i >= 0; i--) {
      Backward layer = backwards.get(i);
      layer.gradient.add(item.pictures.get(i), item.winners.get(i), layer.outputError);
      if (i > 0) {
        layer.inputError.apply(
            item.winners.get(i), layer.outputError, backwards.get(i - 1).outputError);
      }
    }
  }

  private void loadParameters() {
    if (forwards.isEmpty()) {
      shapes.forEach(shape -> forwards.add(new ConvolutionForward(shape)));
      values = new float[parameters()];
      ConvolutionShape first = shapes.get(0);
      inputOrder = transposed(first.channels(), first.height() * first.width());
      outputOrder = transposed(last().windows(), last().filters());
      errorOrder = transposed(last().filters(), last().windows());
    }
    parameters.read(0, values, 0, values.length);
    for (int i = 0; i < shapes.size(); i++) {
      forwards.get(i).load(values, firstParameter(i));
    }
  }

  private void startBackward() {
    for (ConvolutionShape shape : shapes.subList(backwards.size(), shapes.size())) {
      backwards.add(
          new Backward(
              ConvolutionGradient.of(shape),
              new ConvolutionInputError(shape),
              new float[shape.outputs() + SLACK]));
    }
    for (int i = 0; i < shapes.size(); i++) {
      backwards.get(i).gradient.clear();
      backwards.get(i).inputError.load(values, firstParameter(i));
    }
  }

  private Item item(int index) {
    if (index == items.size()) {
      Item item = new Item(new ArrayList<>(), new ArrayList<>());
      item.pictures.add(new float[shapes.get(0).inputs() + SLACK]);
      for (ConvolutionShape shape : shapes) {
        item.pictures.add(new float[shape.outputs() + SLACK]);
        item.winners.add(new float[shape.outputs() + SLACK]);
      }
      items.add(item);
    }
    return items.get(index);
  }

  private int firstParameter(int layer) {
    return shapes.stream().limit(layer).mapToInt(ConvolutionShape::parameters).sum();
  }

  private ConvolutionShape last() {
    return shapes.get(shapes.size() - 1);
  }

  /** For each number of a matrix's transpose, its index in the matrix. */
  private static int[] transposed(int rows, int columns) {
    return IntStream.range(0, rows * columns).map(i -> i % rows * columns + i / rows).toArray();
  }

  private static void gather(float[] source, int[] order, float[] destination) {
    for (int i = 0; i < order.length; i++) {
      destination[i] = source[order[i]];
    }
  }
}
