package io.trainyard.simd.convolution;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Takes one item at a time through all blocks of {@link Conv2dLayers}, so that its activations stay
 * in the processor's cache. Each thread needs a stack of its own.
 */
final class Conv2dStack {
  /** Vectors are read and written whole, even at the end of an array. */
  private static final int SLACK = WeightedPatches.STRIP;

  private final List<Conv2dShape> shapes;
  private final List<Conv2dMaxPoolRelu> forwards;

  /** The first backward pass creates these, so a network that only predicts has none. */
  private final List<Backward> backwards = new ArrayList<>();

  // These permutations convert between channels first, as other layers have it, and channels last,
  // as the kernels need it.
  private final int[] inputOrder;
  private final int[] outputOrder;
  private final int[] gradOutputOrder;

  /** The activations of an item for which no backward pass follows. */
  final Activations scratch;

  private long forwardVersion;
  private long backwardVersion;

  /**
   * What the backward pass needs of one item.
   *
   * @param featureMaps the input of each block, and the output of the last one
   * @param argmax the argmax of each block's pooling
   */
  record Activations(List<float[]> featureMaps, List<float[]> argmax) {
    static Activations of(List<Conv2dShape> shapes) {
      Activations activations = new Activations(new ArrayList<>(), new ArrayList<>());
      activations.featureMaps.add(new float[shapes.get(0).inputSize() + SLACK]);
      for (Conv2dShape shape : shapes) {
        activations.featureMaps.add(new float[shape.outputSize() + SLACK]);
        activations.argmax.add(new float[shape.outputSize() + SLACK]);
      }
      return activations;
    }
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Backward(
      Conv2dGradWeight gradWeight, Conv2dGradInput gradInput, float[] gradOutput) {}

  Conv2dStack(List<Conv2dShape> shapes) {
    Conv2dShape first = shapes.get(0);
    Conv2dShape last = shapes.getLast();
    this.shapes = shapes;
    this.forwards = shapes.stream().map(Conv2dMaxPoolRelu::new).toList();
    this.inputOrder = transposeOrder(first.inChannels(), first.height() * first.width());
    this.outputOrder = transposeOrder(last.windowCount(), last.outChannels());
    this.gradOutputOrder = transposeOrder(last.outChannels(), last.windowCount());
    this.scratch = Activations.of(shapes);
  }

  /** Loads the parameters, unless it has this version of them already. Versions start at 1. */
  void startForward(float[] parameters, long version) {
    for (int i = 0, at = 0; version != forwardVersion && i < shapes.size(); i++) {
      forwards.get(i).load(parameters, at);
      at += shapes.get(i).parameterCount();
    }
    forwardVersion = version;
  }

  void forward(float[] input, Activations activations, float[] output) {
    gather(input, inputOrder, activations.featureMaps.get(0));
    for (int i = 0; i < shapes.size(); i++) {
      forwards
          .get(i)
          .forward(
              activations.featureMaps.get(i),
              activations.featureMaps.get(i + 1),
              activations.argmax.get(i));
    }
    gather(activations.featureMaps.get(shapes.size()), outputOrder, output);
  }

  /** Loads the parameters like {@link #startForward}, and sets the sum of the gradients to zero. */
  void startBackward(float[] parameters, long version) {
    for (Conv2dShape shape : shapes.subList(backwards.size(), shapes.size())) {
      backwards.add(
          new Backward(
              Conv2dGradWeight.of(shape),
              new Conv2dGradInput(shape),
              new float[shape.outputSize() + SLACK]));
    }
    backwards.forEach(block -> block.gradWeight.clear());
    for (int i = 0, at = 0; version != backwardVersion && i < shapes.size(); i++) {
      backwards.get(i).gradInput.load(parameters, at);
      at += shapes.get(i).parameterCount();
    }
    backwardVersion = version;
  }

  /** Adds the gradient of one item to the sum. */
  void backward(float[] gradOutput, Activations activations) {
    gather(gradOutput, gradOutputOrder, backwards.get(shapes.size() - 1).gradOutput);
    for (int i = shapes.size() - 1; i >= 0; i--) {
      Backward block = backwards.get(i);
      block.gradWeight.add(
          activations.featureMaps.get(i), activations.argmax.get(i), block.gradOutput);
      if (i > 0) {
        block.gradInput.backward(
            activations.argmax.get(i), block.gradOutput, backwards.get(i - 1).gradOutput);
      }
    }
  }

  /** Copies the sum, in the order of the parameters. */
  void copyGradient(float[] destination) {
    for (int i = 0, at = 0; i < shapes.size(); i++) {
      backwards.get(i).gradWeight.copyTo(destination, at);
      at += shapes.get(i).parameterCount();
    }
  }

  /** Returns for each element of a matrix's transpose its index in the matrix. */
  private static int[] transposeOrder(int rows, int columns) {
    return IntStream.range(0, rows * columns).map(i -> i % rows * columns + i / rows).toArray();
  }

  private static void gather(float[] source, int[] order, float[] destination) {
    for (int i = 0; i < order.length; i++) {
      destination[i] = source[order[i]];
    }
  }
}
