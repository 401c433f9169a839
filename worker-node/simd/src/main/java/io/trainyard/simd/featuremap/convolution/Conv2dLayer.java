package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.PANEL;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.ROW_GROUP;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.LayerParameters;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.featuremap.FeatureMap;
import io.trainyard.simd.featuremap.Pool2d;
import java.util.Objects;
import java.util.stream.IntStream;
import jdk.incubator.vector.FloatVector;
import org.jspecify.annotations.Nullable;

/**
 * A 2D convolution on {@link FeatureMap}s. The parameters are the bias (filters), if there is one,
 * followed by the weight (filters, channels, size, size). For each point of the {@link Lowering}:
 *
 * <pre>
 * outputs     = inputs weights
 * gradWeights = inputsᵀ gradOutputs
 * gradInputs  = gradOutputs weightsᵀ
 * </pre>
 *
 * <p>Threads take <em>pieces</em> of the micro-batch, each with its own gradWeights. Threads that
 * get no piece share the products of the others. The pieces depend only on the shapes, so the
 * number of threads changes no bit.
 */
public final class Conv2dLayer implements Layer {
  private static final int MAX_PIECES = 16;

  /** The gradWeights of all pieces may take 4 MB. */
  private static final int MAX_FLOATS_OF_PIECES = 1 << 20;

  private final LayerParameters parameters;
  private final Conv2d convolution;
  private final Options options;
  private final Lowering lowering;
  private final Margin inputMargin;
  private final Epilogue epilogue;
  private final LoweredWeights weights;
  private final PieceGradients gradients;
  private final int maxPieces;
  private final @Nullable PooledBackward pooledBackward;

  // These tell the products which columns of their left operand to use.
  private final int[] inputColumns;
  private final int[] inputGroups;
  private final int[] outputColumns;

  private final float[] bias;
  private final Matrix gradInput = new Matrix();
  private Matrix input = new Matrix();
  private @Nullable BlockedMatrices forwardWeights;
  private @Nullable BlockedMatrices backwardWeights;

  /**
   * What follows from the place of a convolution in its network.
   *
   * @param pool pools the output; null for none
   * @param relu whether a ReLU comes last
   * @param trained false for frozen filters, which must precede all trained layers
   * @param needsGradInput whether an earlier layer is trained
   * @param winograd whether it may take {@link #winogradFloats} to be faster
   */
  public record Options(
      @Nullable Pool2d pool,
      boolean relu,
      boolean trained,
      boolean needsGradInput,
      boolean winograd) {}

  @FunctionalInterface
  private interface ChunkWork {
    void compute(
        int piece, Chunk chunk, BlockedMatrices inputs, BlockedMatrices outputs, Splitter splitter);
  }

  public Conv2dLayer(
      LayerParameters parameters, Conv2d convolution, FeatureMap in, Options options) {
    this.parameters = parameters;
    this.convolution = convolution;
    this.options = options;
    this.lowering =
        options.winograd && WinogradLowering.suits(convolution, in)
            ? new WinogradLowering(convolution, in)
            : new Im2ColLowering(convolution, in);
    this.inputMargin = new Margin(in, lowering.paddedInput(), convolution.padding(), true);
    this.epilogue =
        new Epilogue(
            new Margin(convolution.output(in), lowering.paddedOutput(), 0, options.pool == null),
            options.pool,
            options.relu);
    LayerParameters filters =
        new LayerParameters(parameters.buffer(), parameters.offset() + convolution.biasCount());
    this.weights =
        new LoweredWeights(filters, convolution.filters(), convolution.fanIn(in), lowering);
    this.maxPieces = maxPieces(weights.gradientLayout().size());
    this.pooledBackward =
        PooledBackward.suits(convolution, in, options.pool)
            ? new PooledBackward(parameters, convolution, in, options, epilogue)
            : null;
    this.gradients = new PieceGradients(maxPieces, weights.gradientLayout());
    int[] indexes = lowering.weightIndexes();
    int[] used =
        IntStream.range(0, indexes.length).filter(column -> indexes[column] >= 0).toArray();
    this.inputColumns =
        IntStream.of(used).map(column -> lowering.inputs().index(0, column)).toArray();
    this.inputGroups = IntStream.of(used).filter(column -> column % ROW_GROUP == 0).toArray();
    this.outputColumns =
        IntStream.range(0, convolution.filters())
            .map(column -> lowering.outputs().index(0, column))
            .toArray();
    this.bias = new float[lowering.paddedOutput().stride()];
  }

  static int maxPieces(int gradientFloats) {
    return Math.max(
        1, Integer.highestOneBit(Math.min(MAX_PIECES, MAX_FLOATS_OF_PIECES / gradientFloats)));
  }

  /** Returns the heap that Winograd's algorithm needs for the weights, or 0 if it does not suit. */
  public static long winogradFloats(Conv2d convolution, FeatureMap in) {
    return WinogradLowering.suits(convolution, in)
        ? 3L * WinogradLowering.POINTS * in.stride() * convolution.output(in).stride()
        : 0;
  }

  @Override
  public int outputSize() {
    return epilogue.size;
  }

  @Override
  public int parameterCount() {
    return convolution.biasCount() + convolution.filters() * convolution.fanIn(inputMargin.item);
  }

  @Override
  public boolean isTrained() {
    return options.trained;
  }

  @Override
  public long heapFloats(int batchSize) {
    return epilogue.heapFloats(batchSize)
        + (options.needsGradInput ? (long) batchSize * inputMargin.item.size() : 0)
        + weights.gradientLayout().size()
        + (pooledBackward == null
            ? (1L + maxPieces) * weights.gradientLayout().size()
            : pooledBackward.heapFloats());
  }

  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    if (pass.position().isFirst()) {
      parameters.read(0, bias, 0, convolution.biasCount());
      forwardWeights = weights.forForward(pass.splitter());
    }
    epilogue.reserve(pass.batchSize());
    forEachChunk(
        pass,
        (piece, chunk, inputs, outputs, splitter) -> {
          chunk.forEachItem(splitter, inputs, item -> readInput(chunk, item, inputs));
          new BlockedProduct(inputs, Objects.requireNonNull(forwardWeights), outputs)
              .multiply(chunk.rows(), inputColumns, splitter);
          if (convolution.hasBias()) {
            addBias(outputs, chunk.rows());
          }
          chunk.forEachItem(splitter, outputs, item -> writeOutput(outputs, chunk, item));
        });
    return epilogue.output;
  }

  private void readInput(Chunk chunk, int item, BlockedMatrices inputs) {
    AlignedFloats padded = inputMargin.place(input.row(item), ConvolutionMemory.current().input);
    if (chunk.startsItem()) {
      inputMargin.pad(input.row(item), padded);
    }
    lowering.readInput(padded, chunk.stripsOf(item), inputs);
  }

  private void addBias(BlockedMatrices outputs, int rows) {
    float[] target = outputs.array();
    for (int column = 0; column < bias.length; column += LANES) {
      int to = outputs.origin() + outputs.layout().index(lowering.biasPoint(), column);
      FloatVector term = FloatVector.fromArray(FLOATS, bias, column);
      for (int row = 0; row < rows; row++) {
        FloatVector.fromArray(FLOATS, target, to + row * PANEL)
            .add(term)
            .intoArray(target, to + row * PANEL);
      }
    }
  }

  private void writeOutput(BlockedMatrices outputs, Chunk chunk, int item) {
    AlignedFloats padded =
        epilogue.place(epilogue.output.row(item), ConvolutionMemory.current().output);
    if (chunk.startsItem()) {
      epilogue.reserve(padded);
    }
    lowering.writeOutput(outputs, chunk.stripsOf(item), padded);
    if (chunk.endsItem()) {
      epilogue.forward(padded, item);
    }
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    gradInput.reserve(options.needsGradInput ? pass.batchSize() : 0, inputMargin.item.size());
    if (pooledBackward == null) {
      loweredBackward(gradOutput, pass, receiver);
    } else {
      pooledBackward.backward(input, gradOutput, gradInput, pass, receiver);
    }
    return gradInput;
  }

  private void loweredBackward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    if (pass.position().isFirst()) {
      gradients.startBatch();
      backwardWeights = options.needsGradInput ? weights.forBackward(pass.splitter()) : null;
    }

    forEachChunk(
        pass,
        (piece, chunk, inputs, gradOutputs, splitter) -> {
          chunk.forEachItem(
              splitter,
              inputs,
              item -> {
                readInput(chunk, item, inputs);
                readGradOutput(gradOutput.row(item), chunk, item, gradOutputs);
              });
          new BlockedProduct(inputs, gradOutputs, gradients.ofWeights(piece))
              .addTransposed(chunk.rows(), inputGroups, splitter);
          if (convolution.hasBias()) {
            gradients.addToBiases(piece, gradOutputs, lowering.biasPoint(), chunk.rows());
          }
          if (backwardWeights != null) {
            // The inputs are no longer needed, so their gradient replaces them.
            new BlockedProduct(gradOutputs, backwardWeights, inputs)
                .multiply(chunk.rows(), outputColumns, splitter);
            chunk.forEachItem(splitter, inputs, item -> addGradInput(inputs, chunk, item));
          }
        });
    if (pass.position().isLast()) {
      emit(pass.splitter(), receiver.forWholeBatch());
    }
  }

  private void readGradOutput(float[] gradOutput, Chunk chunk, int item, BlockedMatrices target) {
    AlignedFloats padded = epilogue.place(gradOutput, ConvolutionMemory.current().output);
    if (chunk.startsItem()) {
      epilogue.backward(gradOutput, item, padded);
    }
    lowering.readGradOutput(padded, chunk.stripsOf(item), target);
  }

  private void addGradInput(BlockedMatrices gradInputs, Chunk chunk, int item) {
    AlignedFloats padded =
        inputMargin.place(gradInput.row(item), ConvolutionMemory.current().gradInput);
    if (chunk.startsItem()) {
      inputMargin.clear(padded);
    }
    lowering.addGradInput(gradInputs, chunk.stripsOf(item), padded);
    if (chunk.endsItem()) {
      inputMargin.crop(padded, gradInput.row(item));
    }
  }

  private void emit(Splitter splitter, GradientReceiver receiver) {
    if (convolution.hasBias()) {
      receiver.accept(
          parameters.offset(), gradients.sumOfBiases(), 0, convolution.filters(), false);
    }
    weights.emit(gradients.weightParts(), splitter, receiver);
  }

  private void forEachChunk(Pass pass, ChunkWork work) {
    int items = pass.batchSize();
    int pieces = Math.max(1, Math.min(maxPieces, items / Chunk.itemsPerChunk(lowering)));
    pass.splitter()
        .forEach(
            pieces,
            piece -> {
              BlockedMatrices inputs = lowering.inputs().in(ConvolutionMemory.current().inputs);
              BlockedMatrices outputs = lowering.outputs().in(ConvolutionMemory.current().outputs);
              for (Chunk chunk :
                  Chunk.of(lowering, piece * items / pieces, (piece + 1) * items / pieces)) {
                work.compute(piece, chunk, inputs, outputs, pass.splitter());
              }
            });
  }
}
