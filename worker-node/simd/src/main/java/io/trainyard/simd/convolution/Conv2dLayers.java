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
 * The blocks with which a CNN starts. Each is a 3x3 convolution without padding, followed by 2x2
 * max pooling and ReLU. They must come first in the network, because they compute no gradInput.
 *
 * <p>The input and the output have the shape (batch, channels, height, width). The parameters of
 * each block are the bias (outChannels), followed by the weight (outChannels, inChannels, 3, 3).
 *
 * <p>Threads take <em>pieces</em> of the batch through a {@link Conv2dStack}. The pieces depend
 * only on the layers and the batch size, and their gradients are added in order, so the number of
 * threads changes no bit.
 */
public final class Conv2dLayers implements Layer {
  private static final int MAX_PIECES = 16;

  /** A piece is worth its own copy of the gradient if it uses each parameter about this often. */
  private static final int MIN_USES_PER_PARAMETER = 200;

  /** This many items are enough for a piece, however small the pictures are. */
  private static final int ITEMS_PER_PIECE = 4;

  /** The gradients of all pieces, and the stacks of as many threads, may take 128 MB. */
  private static final long MAX_FLOATS_OF_PIECES = 32 << 20;

  /** A stack keeps the parameters in several orders, with indexes between them. */
  private static final int COPIES_OF_PARAMETERS = 8;

  private final LayerParameters parameters;
  private final List<Conv2dShape> shapes = new ArrayList<>();

  // The first pass that needs them creates these: layers that are never used take no memory.
  private final Deque<Conv2dStack> freeStacks = new ConcurrentLinkedDeque<>();
  private float[] parameterCopy = {};

  /** Counts the forward passes, so that a stack loads the parameters only once for each. */
  private long version;

  /** The activations of each item, for the backward pass. */
  private final List<Conv2dStack.Activations> saved = new ArrayList<>();

  private final Matrix output = new Matrix();
  private final Matrix pieceGradients = new Matrix();

  @FunctionalInterface
  private interface PieceWork {
    void compute(Conv2dStack stack, int piece, int from, int to);
  }

  /**
   * @param inputShape the channels, height and width of an item
   * @param outChannels the number of filters in each block; there must be at least one block
   * @throws IllegalArgumentException if the items are too small for so many blocks
   */
  public Conv2dLayers(
      LayerParameters parameters, List<Integer> inputShape, List<Integer> outChannels) {
    this.parameters = parameters;
    shapes.add(
        new Conv2dShape(
            inputShape.get(1), inputShape.get(2), inputShape.get(0), outChannels.get(0)));
    outChannels.stream().skip(1).forEach(channels -> shapes.add(last().next(channels)));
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
  public long heapFloats(int batchSize) {
    long results = shapes.stream().mapToLong(shape -> 2L * shape.outputSize()).sum();
    // A stack's gradient buffers and index arrays take about as much as one more item.
    return (batchSize + 1) * (shapes.get(0).inputSize() + results + outputSize())
        + (long) COPIES_OF_PARAMETERS * parameterCount();
  }

  @Override
  public long extraHeapFloats(int batchSize) {
    // In the backward pass, a stack needs about two copies of each block's input, and up to 20
    // floats for each pooling window, such as its 4x4 pixels in DenseConv2dGradWeight.
    long copies =
        shapes.stream()
            .mapToLong(shape -> 2L * shape.inputSize() + 20L * shape.windowCount())
            .sum();
    return (pieceCount(batchSize) - 1) * heapFloats(1) + pieceCount(batchSize) * copies;
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    parameterCopy = parameterCopy.length == 0 ? new float[parameterCount()] : parameterCopy;
    parameters.read(0, parameterCopy, 0, parameterCopy.length);
    version++;
    output.reserve(pass.batchSize(), outputSize());
    while (pass.training() && saved.size() < pass.batchSize()) {
      saved.add(Conv2dStack.Activations.of(shapes));
    }
    forEachPiece(
        pass,
        (stack, piece, from, to) -> {
          stack.startForward(parameterCopy, version);
          for (int i = from; i < to; i++) {
            stack.forward(
                input.row(i), pass.training() ? saved.get(i) : stack.scratch, output.row(i));
          }
        });
    return output;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    int pieces = pieceCount(pass.batchSize());
    pieceGradients.reserve(pieces, parameterCopy.length);
    forEachPiece(
        pass,
        (stack, piece, from, to) -> {
          stack.startBackward(parameterCopy, version);
          for (int i = from; i < to; i++) {
            stack.backward(gradOutput.row(i), saved.get(pass.forwardRow(i)));
          }
          stack.copyGradient(pieceGradients.row(piece));
        });
    pass.splitter()
        .split(
            parameterCopy.length,
            LANES,
            4L + pieces,
            (from, to) -> sumAndEmit(pieces, from, to, receiver));
    // No layer comes before this one, so the result is only a placeholder for gradInput.
    return gradOutput;
  }

  /** Sums the gradients of all pieces for a range of parameters, and hands them to the receiver. */
  private void sumAndEmit(int pieces, int from, int to, GradientReceiver receiver) {
    float[] sum = pieceGradients.row(0);
    for (int piece = 1; piece < pieces; piece++) {
      Elementwise.add(pieceGradients.row(piece), sum, from, to);
    }
    for (int i = 0; i < shapes.size(); i++) {
      int firstWeight = firstParameter(i) + shapes.get(i).outChannels();
      emit(Math.max(from, firstParameter(i)), Math.min(to, firstWeight), false, receiver);
      emit(Math.max(from, firstWeight), Math.min(to, firstParameter(i + 1)), true, receiver);
    }
  }

  private void emit(int from, int to, boolean decays, GradientReceiver receiver) {
    if (from < to) {
      receiver.accept(parameters.offset() + from, pieceGradients.row(0), from, to - from, decays);
    }
  }

  private void forEachPiece(Pass pass, PieceWork work) {
    int pieces = pieceCount(pass.batchSize());
    pass.splitter()
        .forEach(
            pieces,
            piece -> {
              Conv2dStack stack =
                  Objects.requireNonNullElseGet(
                      freeStacks.pollFirst(), () -> new Conv2dStack(shapes));
              work.compute(
                  stack,
                  piece,
                  piece * pass.batchSize() / pieces,
                  (piece + 1) * pass.batchSize() / pieces);
              freeStacks.addFirst(stack);
            });
  }

  private int pieceCount(int batchSize) {
    long fitting = MAX_FLOATS_OF_PIECES / heapFloats(1);
    long wanted = Math.min(MAX_PIECES, batchSize / minItemsPerPiece());
    return (int) Math.max(1, Math.min(fitting, wanted));
  }

  /** Returns, for example, 4 for MNIST digits and 1 for photos. */
  private int minItemsPerPiece() {
    long uses =
        shapes.stream()
            .mapToLong(shape -> (long) shape.windowCount() * shape.parameterCount())
            .sum();
    return (int)
        Math.min(ITEMS_PER_PIECE, 1 + (long) MIN_USES_PER_PARAMETER * parameterCount() / uses);
  }

  private int firstParameter(int block) {
    return shapes.stream().limit(block).mapToInt(Conv2dShape::parameterCount).sum();
  }

  private Conv2dShape last() {
    return shapes.getLast();
  }
}
