package io.trainyard.simd.featuremap.convolution;

import io.trainyard.simd.AlignedFloats;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Relu;
import io.trainyard.simd.featuremap.Pool2d;
import io.trainyard.simd.featuremap.PoolKernel;
import org.jspecify.annotations.Nullable;

/**
 * What follows a convolution while its output is still in the processor's cache: pooling and a
 * ReLU, both optional.
 */
final class Epilogue {
  private final Margin margin;
  private final @Nullable PoolKernel pooling;
  private final boolean relu;
  final int size;
  final Matrix output = new Matrix();
  final Matrix argmax = new Matrix();

  Epilogue(Margin margin, @Nullable Pool2d pool, boolean relu) {
    this.margin = margin;
    this.pooling = pool == null ? null : new PoolKernel(pool, margin.item, margin.padded.rowSize());
    this.relu = relu;
    this.size = (pool == null ? margin.item : pool.output(margin.item)).size();
  }

  long heapFloats(int batchSize) {
    return (pooling == null ? 1L : 2L) * batchSize * size;
  }

  void reserve(int batchSize) {
    output.reserve(batchSize, size);
    argmax.reserve(pooling == null ? 0 : batchSize, size);
  }

  /** Returns where the convolution's output or its gradient is, for the item with this row. */
  AlignedFloats place(float[] row, AlignedFloats memory) {
    return margin.place(row, memory);
  }

  void reserve(AlignedFloats convolved) {
    margin.reserve(convolved);
  }

  void forward(AlignedFloats convolved, int item) {
    if (pooling == null) {
      margin.crop(convolved, output.row(item));
    } else {
      pooling.forward(convolved.array, convolved.origin, output.row(item), argmax.row(item));
    }
    if (relu) {
      Relu.forward(output.row(item), output.row(item), size);
    }
  }

  void reluBackward(float[] gradOutput, int item) {
    if (relu) {
      Relu.backward(output.row(item), gradOutput, 0, size);
    }
  }

  void backward(float[] gradOutput, int item, AlignedFloats gradConvolved) {
    reluBackward(gradOutput, item);
    if (pooling == null) {
      margin.pad(gradOutput, gradConvolved);
    } else {
      margin.clear(gradConvolved);
      pooling.backward(gradOutput, argmax.row(item), gradConvolved.array, gradConvolved.origin);
    }
  }
}
