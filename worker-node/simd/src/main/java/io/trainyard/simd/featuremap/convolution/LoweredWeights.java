package io.trainyard.simd.featuremap.convolution;

import static io.trainyard.simd.VectorWidth.FLOATS;
import static io.trainyard.simd.VectorWidth.LANES;
import static io.trainyard.simd.featuremap.convolution.BlockedMatrices.PANEL;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Elementwise;
import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.LayerParameters;
import io.trainyard.simd.Splitter;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.stream.IntStream;
import jdk.incubator.vector.FloatVector;

/**
 * Converts the filters of a convolution into the matrices of its {@link Lowering}, and the gradient
 * of those matrices back. It works on one panel of columns at a time.
 */
final class LoweredWeights {
  private final LayerParameters weights;
  private final int fanIn;
  private final float[][] transform;
  private final float[][] transposedTransform;

  // The index of a weight is the sum of one entry of each. An entry of -1 marks padding.
  private final int[] filterIndexes;
  private final int[] inputIndexes;

  private final AlignedFloats forwardMemory = new AlignedFloats();
  private final AlignedFloats backwardMemory = new AlignedFloats();

  /** The weights have the shape (filters, fanIn). */
  LoweredWeights(LayerParameters weights, int filters, int fanIn, Lowering lowering) {
    this.weights = weights;
    this.fanIn = fanIn;
    this.transform = lowering.weightTransform();
    this.transposedTransform = new float[transform[0].length][transform.length];
    for (int point = 0; point < transform.length; point++) {
      for (int i = 0; i < transposedTransform.length; i++) {
        transposedTransform[i][point] = transform[point][i];
      }
    }
    this.filterIndexes = IntStream.range(0, filters).map(filter -> filter * fanIn).toArray();
    this.inputIndexes = lowering.weightIndexes();
  }

  /** Returns the weights as (columns of the inputs that have a weight, filters). */
  BlockedMatrices forForward(Splitter splitter) {
    return load(
        IntStream.of(inputIndexes).filter(index -> index >= 0).toArray(),
        filterIndexes,
        forwardMemory,
        splitter);
  }

  /** Returns the weights as (filters, columns of the inputs). */
  BlockedMatrices forBackward(Splitter splitter) {
    return load(filterIndexes, inputIndexes, backwardMemory, splitter);
  }

  /** The gradient has the shape (columns of the inputs, filters). */
  BlockedMatrices.Layout gradientLayout() {
    return new BlockedMatrices.Layout(transform.length, inputIndexes.length, filterIndexes.length);
  }

  private BlockedMatrices load(int[] rows, int[] columns, AlignedFloats memory, Splitter splitter) {
    BlockedMatrices.Layout layout =
        new BlockedMatrices.Layout(transform.length, rows.length, columns.length);
    BlockedMatrices result = layout.in(memory);
    int length = rows.length * PANEL;
    splitter.forEachRow(
        layout.panels(),
        4L * length * transform.length,
        panel -> {
          AlignedFloats filters = ConvolutionMemory.current().strip(transform[0].length * length);
          Elementwise.zero(filters.array, filters.origin, transform[0].length * length);
          for (int column = panel * PANEL;
              column < Math.min(columns.length, (panel + 1) * PANEL);
              column++) {
            if (columns[column] >= 0) {
              readColumn(rows, columns[column], filters.array, filters.origin + column % PANEL);
            }
          }
          for (int point = 0; point < transform.length; point++) {
            int to = result.origin() + layout.index(point, panel * PANEL);
            Elementwise.zero(result.array(), to, length);
            addCombination(
                transform[point],
                filters.array,
                filters.origin,
                length,
                result.array(),
                to,
                length);
          }
        });
    return result;
  }

  private void readColumn(int[] rows, int column, float[] target, int to) {
    FloatBuffer buffer = weights.buffer();
    int from = weights.offset() + column;
    int length = rows.length * PANEL;
    for (int i = 0; i < transposedTransform.length; i++) {
      for (int row = 0; row < rows.length; row++) {
        target[to + i * length + row * PANEL] = buffer.get(from + rows[row] + i);
      }
    }
  }

  /** Hands over the sum of these gradients, which it adds in order into the first. */
  void emit(List<BlockedMatrices> parts, Splitter splitter, GradientReceiver receiver) {
    BlockedMatrices sum = parts.get(0);
    BlockedMatrices.Layout layout = sum.layout();
    int length = inputIndexes.length * PANEL;
    splitter.forEachRow(
        layout.panels(),
        (4L + parts.size()) * length * transform.length,
        panel -> {
          int offset = layout.index(0, panel * PANEL);
          for (BlockedMatrices part : parts.subList(1, parts.size())) {
            for (int at = offset; at < offset + layout.panelStride(); at += layout.pointStride()) {
              addScaled(
                  1, part.array(), part.origin() + at, sum.array(), sum.origin() + at, length);
            }
          }
          AlignedFloats filters =
              ConvolutionMemory.current().strip(transposedTransform.length * length);
          Elementwise.zero(filters.array, filters.origin, transposedTransform.length * length);
          for (int i = 0; i < transposedTransform.length; i++) {
            addCombination(
                transposedTransform[i],
                sum.array(),
                sum.origin() + offset,
                layout.pointStride(),
                filters.array,
                filters.origin + i * length,
                length);
          }
          emitFilters(panel * PANEL, filters, receiver);
        });
  }

  private void emitFilters(int first, AlignedFloats filters, GradientReceiver receiver) {
    float[] gradient = new float[fanIn];
    int length = inputIndexes.length * PANEL;
    for (int filter = first; filter < Math.min(filterIndexes.length, first + PANEL); filter++) {
      for (int row = 0; row < inputIndexes.length; row++) {
        for (int i = 0; inputIndexes[row] >= 0 && i < transposedTransform.length; i++) {
          gradient[inputIndexes[row] + i] =
              filters.array[filters.origin + i * length + row * PANEL + filter - first];
        }
      }
      receiver.accept(weights.offset() + filterIndexes[filter], gradient, 0, fanIn, true);
    }
  }

  /** Adds a linear combination of ranges of the source, which begin at a distance of the stride. */
  private static void addCombination(
      float[] factors, float[] source, int from, int stride, float[] target, int to, int length) {
    for (int i = 0; i < factors.length; i++) {
      if (factors[i] != 0) {
        addScaled(factors[i], source, from + i * stride, target, to, length);
      }
    }
  }

  static void addScaled(
      float factor, float[] source, int from, float[] target, int to, int length) {
    FloatVector scale = FloatVector.broadcast(FLOATS, factor);
    for (int i = 0; i < length; i += LANES) {
      FloatVector.fromArray(FLOATS, source, from + i)
          .fma(scale, FloatVector.fromArray(FLOATS, target, to + i))
          .intoArray(target, to + i);
    }
  }
}
