package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.FeatureMap.BLOCK;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer.Pass;
import io.trainyard.simd.LayerParameters;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import io.trainyard.simd.featuremap.FeatureMap;
import io.trainyard.simd.featuremap.Pool2d;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backward pass of a 3x3 convolution that max pooling follows. Only the maximum of each window
 * has a gradient, so visiting the maxima takes no more multiplications than Winograd's algorithm,
 * and none of its transforms. Pieces work as in {@link Conv2dLayer}.
 */
final class PooledBackward {
  private static final int TAPS = 9;

  /** With large windows, the items that fill the {@link Maxima} would not fit into the cache. */
  private static final int MAX_GROUP_FLOATS = 1 << 16;

  private final LayerParameters parameters;
  private final Conv2d convolution;
  private final Epilogue epilogue;
  private final boolean needsGradInput;
  private final FeatureMap pooled;

  /** A group has as many items as fill the {@link Maxima}, and at least one. */
  private final Planes group;

  /** The first patch of each window, and the distance from there to the window's other patches. */
  private final int[] windows;

  private final int[] offsets;

  /** The weights have the shape (block of channels, filter, tap, {@link FeatureMap#BLOCK}). */
  private final AlignedFloats weight = new AlignedFloats();

  private final int weightSize;

  /** For each piece, gradWeight followed by gradBias. */
  private final List<AlignedFloats> gradients;

  PooledBackward(
      LayerParameters parameters,
      Conv2d convolution,
      FeatureMap in,
      Conv2dLayer.Options options,
      Epilogue epilogue) {
    Pool2d pool = Objects.requireNonNull(options.pool());
    this.parameters = parameters;
    this.convolution = convolution;
    this.epilogue = epilogue;
    this.needsGradInput = options.needsGradInput();
    this.pooled = pool.output(convolution.output(in));
    int fitting = Math.min(Maxima.MAX_WINDOWS / pooled.pixels(), MAX_GROUP_FLOATS / in.size());
    this.group = new Planes(in, convolution.padding(), Math.max(1, fitting));
    this.windows = patches(pooled.height(), pooled.width(), pool.stride());
    this.offsets = patches(pool.height(), pool.width(), 1);
    this.weightSize = taps(in.stride(), 0);
    this.gradients =
        Stream.generate(AlignedFloats::new).limit(Conv2dLayer.maxPieces(weightSize)).toList();
  }

  static boolean suits(Conv2d convolution, FeatureMap in, @Nullable Pool2d pool) {
    return pool != null
        && pool.max()
        && pool.stride() > 1
        && convolution.size() == 3
        && in.stride() % BLOCK == 0;
  }

  private int[] patches(int height, int width, int step) {
    return IntStream.range(0, height * width)
        .map(i -> step * convolution.stride() * (i / width * group.rowSize() + i % width * BLOCK))
        .toArray();
  }

  private int taps(int channel, int filter) {
    return (channel / BLOCK * convolution.filters() + filter) * TAPS * BLOCK + channel % BLOCK;
  }

  long heapFloats() {
    return (1L + gradients.size()) * weightSize;
  }

  void backward(
      Matrix input, Matrix gradOutput, Matrix gradInput, Pass pass, GradientReceiver receiver) {
    if (pass.position().isFirst()) {
      startBatch(pass.splitter());
    }
    int items = pass.batchSize();
    int pieces =
        Math.max(1, Math.min(gradients.size(), Integer.highestOneBit(items / group.items())));
    pass.splitter()
        .forEach(
            pieces,
            piece -> {
              int end = (piece + 1) * items / pieces;
              for (int first = piece * items / pieces; first < end; first += group.items()) {
                new Group(
                        first,
                        Math.min(group.items(), end - first),
                        gradients.get(piece),
                        pass.splitter())
                    .backward(input, gradOutput, gradInput);
              }
            });
    if (pass.position().isLast()) {
      emit(pass.splitter(), receiver.forWholeBatch());
    }
  }

  private void startBatch(Splitter splitter) {
    splitter.forEachRow(
        gradients.size(),
        weightSize,
        piece -> gradients.get(piece).clear(weightSize + pooled.stride()));
    if (needsGradInput) {
      weight.clear(weightSize);
      splitter.forEachRow(convolution.filters(), 8L * fanIn(), this::readFilter);
    }
  }

  private int fanIn() {
    return convolution.fanIn(group.item());
  }

  private void readFilter(int filter) {
    float[] values = new float[fanIn()];
    parameters.read(convolution.biasCount() + filter * values.length, values, 0, values.length);
    for (int channel = 0; channel < values.length / TAPS; channel++) {
      int to = weight.origin + taps(channel, filter);
      for (int tap = 0; tap < TAPS; tap++) {
        weight.array[to + tap * BLOCK] = values[channel * TAPS + tap];
      }
    }
  }

  private void emit(Splitter splitter, GradientReceiver receiver) {
    AlignedFloats sum = gradients.get(0);
    splitter.split(
        weightSize + pooled.stride(),
        BLOCK,
        gradients.size(),
        (from, to) -> {
          for (AlignedFloats part : gradients.subList(1, gradients.size())) {
            LoweredWeights.addScaled(
                1, part.array, part.origin + from, sum.array, sum.origin + from, to - from);
          }
        });
    if (convolution.hasBias()) {
      receiver.accept(
          parameters.offset(), sum.array, sum.origin + weightSize, convolution.filters(), false);
    }
    splitter.forEachRow(
        convolution.filters(), 8L * fanIn(), filter -> emitFilter(sum, filter, receiver));
  }

  private void emitFilter(AlignedFloats sum, int filter, GradientReceiver receiver) {
    float[] values = new float[fanIn()];
    for (int channel = 0; channel < values.length / TAPS; channel++) {
      int from = sum.origin + taps(channel, filter);
      for (int tap = 0; tap < TAPS; tap++) {
        values[channel * TAPS + tap] = sum.array[from + tap * BLOCK];
      }
    }
    receiver.accept(
        parameters.offset() + convolution.biasCount() + filter * values.length,
        values,
        0,
        values.length,
        true);
  }

  /** Consecutive items in the memory of the thread that creates it. */
  private final class Group {
    private final ConvolutionMemory memory = ConvolutionMemory.current();
    private final int first;
    private final int items;
    private final AlignedFloats gradient;
    private final Splitter splitter;

    Group(int first, int items, AlignedFloats gradient, Splitter splitter) {
      this.first = first;
      this.items = items;
      this.gradient = gradient;
      this.splitter = splitter;
    }

    void backward(Matrix input, Matrix gradOutput, Matrix gradInput) {
      group.clear(memory.input);
      if (needsGradInput) {
        group.clear(memory.gradInput);
      }
      for (int i = 0; i < items; i++) {
        group.write(input.row(first + i), memory.input, i);
        epilogue.reluBackward(gradOutput.row(first + i), first + i);
      }
      int all = items * windows.length;
      for (int window = 0; window < all; window += Maxima.MAX_WINDOWS) {
        int end = Math.min(all, window + Maxima.MAX_WINDOWS);
        findMaxima(gradOutput, window, end);
        splitter.forEachRow(
            group.item().stride() / BLOCK,
            4L * TAPS * convolution.filters() * (end - window),
            this::addBlock);
      }
      for (int i = 0; needsGradInput && i < items; i++) {
        group.read(memory.gradInput, i, gradInput.row(first + i));
      }
    }

    private void findMaxima(Matrix gradOutput, int from, int to) {
      int filters = convolution.filters();
      int itemSize = group.itemSize();
      int stride = pooled.stride();
      memory.maxima.clear(filters, group.rowSize());
      for (int i = from; i < to; i++) {
        int item = i / windows.length;
        int window = i % windows.length;
        memory.maxima.add(
            gradOutput.row(first + item),
            epilogue.argmax.row(first + item),
            window * stride,
            filters,
            item * itemSize + windows[window],
            offsets);
      }
      for (int filter = 0; filter < convolution.biasCount(); filter++) {
        gradient.array[gradient.origin + weightSize + filter] += memory.maxima.sum(filter);
      }
    }

    private void addBlock(int block) {
      int filters = convolution.filters();
      int end = Math.min((block + 1) * BLOCK, group.item().channels());
      for (int channel = block * BLOCK; channel < end; channel += LANES) {
        int start = group.start(channel);
        int taps = taps(channel, 0);
        for (int filter = 0; filter < filters; filter++) {
          PooledKernels.addGradWeight(
              memory.maxima,
              filter,
              memory.input.array,
              memory.input.origin + start,
              gradient.array,
              gradient.origin + taps + filter * TAPS * BLOCK);
        }
        for (int filter = 0; needsGradInput && filter < filters; filter++) {
          PooledKernels.addGradInput(
              memory.maxima,
              filter,
              memory.gradInput.array,
              memory.gradInput.origin + start,
              weight.array,
              weight.origin + taps + filter * TAPS * BLOCK);
        }
      }
    }
  }
}
