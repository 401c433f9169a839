package io.trainyard.simd.convolution;

import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.LayerParameters;
import io.trainyard.simd.Matrix;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The convolutions of 3x3 pixels with which a network starts, each followed by 2x2 max pooling and
 * ReLU. Threads take shares of the batch. The shares depend only on the layers and the number of
 * items, and their gradients are added in order.
 *
 * <p>Inputs, outputs and errors are ordered by channel, row, column. The parameters of each
 * convolution are its biases, then its weights by filter, channel, row, column.
 */
public final class Conv2dLayers implements Layer {
  private static final int MAX_SHARES = 16;

  /** A share is worth the copy of its gradient if it uses each parameter about so often. */
  private static final int USES_OF_PARAMETER = 200;

  /** Enough for a share, however small the pictures are. */
  private static final int ENOUGH_ITEMS = 4;

  /** 128 MB for the gradients of all shares, and the stacks of as many threads. */
  private static final long NUMBERS_OF_SHARES = 32 << 20;

  /** A stack keeps the parameters in several orders, with indexes between them. */
  private static final int COPIES_OF_PARAMETERS = 8;

  private final LayerParameters parameters;
  private final List<Conv2dShape> shapes = new ArrayList<>();

  // The first pass that needs them creates these: layers that are never used take no memory.
  private final Deque<Conv2dStack> freeStacks = new ConcurrentLinkedDeque<>();
  private float[] values = {};
  private long version;

  /** What the backward pass needs of each item. */
  private final List<Conv2dStack.Item> items = new ArrayList<>();

  private final Matrix output = new Matrix();
  private final Matrix gradients = new Matrix();

  @FunctionalInterface
  private interface Share {
    void compute(Conv2dStack stack, int share, int from, int to);
  }

  /**
   * @param picture its channels, rows and columns
   * @param filters of each convolution; at least one
   * @throws IllegalArgumentException if the items are too small for so many convolutions
   */
  public Conv2dLayers(LayerParameters parameters, List<Integer> picture, List<Integer> filters) {
    this.parameters = parameters;
    shapes.add(new Conv2dShape(picture.get(1), picture.get(2), picture.get(0), filters.get(0)));
    filters.stream().skip(1).forEach(count -> shapes.add(last().next(count)));
  }

  @Override
  public int parameterCount() {
    return firstParameter(shapes.size());
  }

  @Override
  public int outputSize() {
    return last().outputSize();
  }

  @Override
  public long heapFloats(int count) {
    long results = shapes.stream().mapToLong(shape -> 2L * shape.outputSize()).sum();
    // One more item, for the errors and the indexes of the transpositions.
    return (count + 1) * (shapes.get(0).inputSize() + results + outputSize())
        + (long) COPIES_OF_PARAMETERS * parameterCount();
  }

  @Override
  public long extraHeapFloats(int count) {
    // A stack's backward pass keeps two copies of each input, and 20 pixels for each window.
    long copies = shapes.stream().mapToLong(s -> 2L * s.inputSize() + 20L * s.windowCount()).sum();
    return (shares(count) - 1) * heapFloats(1) + shares(count) * copies;
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    values = values.length == 0 ? new float[parameterCount()] : values;
    parameters.read(0, values, 0, values.length);
    version++;
    output.reserve(pass.batchSize(), outputSize());
    while (pass.training() && items.size() < pass.batchSize()) {
      items.add(Conv2dStack.Item.of(shapes));
    }
    forEachShare(
        pass,
        (stack, share, from, to) -> {
          stack.startForward(values, version);
          for (int i = from; i < to; i++) {
            stack.forward(
                input.row(i), pass.training() ? items.get(i) : stack.passing, output.row(i));
          }
        });
    return output;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    int shares = shares(pass.batchSize());
    gradients.reserve(shares, values.length);
    forEachShare(
        pass,
        (stack, share, from, to) -> {
          stack.startBackward(values, version);
          for (int i = from; i < to; i++) {
            stack.backward(error.row(i), items.get(pass.forwardRow(i)));
          }
          stack.copyGradient(gradients.row(share));
        });
    pass.splitter()
        .split(
            values.length, LANES, 4L + shares, (from, to) -> passSum(shares, from, to, gradient));
    return error;
  }

  /** Passes on the gradient of some parameters. */
  private void passSum(int shares, int from, int to, GradientReceiver gradient) {
    float[] sum = gradients.row(0);
    for (int share = 1; share < shares; share++) {
      Elementwise.add(gradients.row(share), sum, from, to);
    }
    for (int i = 0; i < shapes.size(); i++) {
      int weights = firstParameter(i) + shapes.get(i).outChannels();
      passPart(Math.max(from, firstParameter(i)), Math.min(to, weights), false, gradient);
      passPart(Math.max(from, weights), Math.min(to, firstParameter(i + 1)), true, gradient);
    }
  }

  private void passPart(int from, int to, boolean weights, GradientReceiver gradient) {
    if (from < to) {
      gradient.accept(parameters.offset() + from, gradients.row(0), from, to - from, weights);
    }
  }

  private void forEachShare(Pass pass, Share work) {
    int shares = shares(pass.batchSize());
    pass.splitter()
        .forEach(
            shares,
            share -> {
              Conv2dStack stack =
                  Objects.requireNonNullElseGet(
                      freeStacks.pollFirst(), () -> new Conv2dStack(shapes));
              work.compute(
                  stack,
                  share,
                  share * pass.batchSize() / shares,
                  (share + 1) * pass.batchSize() / shares);
              freeStacks.addFirst(stack);
            });
  }

  private int shares(int count) {
    long fitting = NUMBERS_OF_SHARES / heapFloats(1);
    long wanted = Math.min(MAX_SHARES, count / fewestItems());
    return (int) Math.max(1, Math.min(fitting, wanted));
  }

  /** Four digits make a share, but one photo does. */
  private int fewestItems() {
    long uses = shapes.stream().mapToLong(s -> (long) s.windowCount() * s.parameterCount()).sum();
    return (int) Math.min(ENOUGH_ITEMS, 1 + (long) USES_OF_PARAMETER * parameterCount() / uses);
  }

  private int firstParameter(int layer) {
    return shapes.stream().limit(layer).mapToInt(Conv2dShape::parameterCount).sum();
  }

  private Conv2dShape last() {
    return shapes.get(shapes.size() - 1);
  }
}
