package io.trainyard.simd.convolution;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Takes one item at a time through all convolutions, so that its numbers stay in the processor's
 * cache. Each thread needs a stack of its own.
 */
final class Conv2dStack {
  /** Vectors are read and written whole, even at the end of an array. */
  private static final int SLACK = WeightedPatches.STRIP;

  private final List<Conv2dShape> shapes;
  private final List<Conv2dMaxPoolRelu> forwards;

  /** The first backward pass creates them: a network that only predicts has none. */
  private final List<Backward> backwards = new ArrayList<>();

  // For gather: between the order of other layers and that inside, in which the channel is last.
  private final int[] inputOrder;
  private final int[] outputOrder;
  private final int[] errorOrder;

  /** For items that no backward pass follows. */
  final Item passing;

  private long forwardVersion;
  private long backwardVersion;

  /** The input of each convolution and the output of the last one, and the winners of each. */
  record Item(List<float[]> pictures, List<float[]> winners) {
    static Item of(List<Conv2dShape> shapes) {
      Item item = new Item(new ArrayList<>(), new ArrayList<>());
      item.pictures.add(new float[shapes.get(0).inputSize() + SLACK]);
      for (Conv2dShape shape : shapes) {
        item.pictures.add(new float[shape.outputSize() + SLACK]);
        item.winners.add(new float[shape.outputSize() + SLACK]);
      }
      return item;
    }
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Backward(
      Conv2dGradWeight gradient, Conv2dGradInput inputError, float[] outputError) {}

  Conv2dStack(List<Conv2dShape> shapes) {
    Conv2dShape first = shapes.get(0);
    Conv2dShape last = shapes.get(shapes.size() - 1);
    this.shapes = shapes;
    this.forwards = shapes.stream().map(Conv2dMaxPoolRelu::new).toList();
    this.inputOrder = transposed(first.inChannels(), first.height() * first.width());
    this.outputOrder = transposed(last.windowCount(), last.outChannels());
    this.errorOrder = transposed(last.outChannels(), last.windowCount());
    this.passing = Item.of(shapes);
  }

  /** Takes the parameters, unless it has this version of them. Versions start at 1. */
  void startForward(float[] parameters, long version) {
    for (int i = 0, at = 0; version != forwardVersion && i < shapes.size(); i++) {
      forwards.get(i).load(parameters, at);
      at += shapes.get(i).parameterCount();
    }
    forwardVersion = version;
  }

  void forward(float[] input, Item item, float[] output) {
    gather(input, inputOrder, item.pictures.get(0));
    for (int i = 0; i < shapes.size(); i++) {
      forwards.get(i).forward(item.pictures.get(i), item.pictures.get(i + 1), item.winners.get(i));
    }
    gather(item.pictures.get(shapes.size()), outputOrder, output);
  }

  /** Like {@link #startForward}, and starts a new sum of gradients. */
  void startBackward(float[] parameters, long version) {
    for (Conv2dShape shape : shapes.subList(backwards.size(), shapes.size())) {
      backwards.add(
          new Backward(
              Conv2dGradWeight.of(shape),
              new Conv2dGradInput(shape),
              new float[shape.outputSize() + SLACK]));
    }
    backwards.forEach(layer -> layer.gradient.clear());
    for (int i = 0, at = 0; version != backwardVersion && i < shapes.size(); i++) {
      backwards.get(i).inputError.load(parameters, at);
      at += shapes.get(i).parameterCount();
    }
    backwardVersion = version;
  }

  /** Adds the gradient of an item. */
  void backward(float[] error, Item item) {
    gather(error, errorOrder, backwards.get(shapes.size() - 1).outputError);
    for (int i = shapes.size() - 1; i >= 0; i--) {
      Backward layer = backwards.get(i);
      layer.gradient.add(item.pictures.get(i), item.winners.get(i), layer.outputError);
      if (i > 0) {
        layer.inputError.backward(
            item.winners.get(i), layer.outputError, backwards.get(i - 1).outputError);
      }
    }
  }

  /** Copies the sum, in the order of the parameters. */
  void copyGradient(float[] destination) {
    for (int i = 0, at = 0; i < shapes.size(); i++) {
      backwards.get(i).gradient.copyTo(destination, at);
      at += shapes.get(i).parameterCount();
    }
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
