package io.trainyard.simd;

import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One step of a {@link SimdNetwork}. Each row of its matrices is an item. Not thread-safe. */
public interface Layer {
  /** The numbers in the output of an item. */
  int outputSize();

  default int parameterCount() {
    return 0;
  }

  /** The numbers that the layer keeps in the heap while it learns a slice of this size. */
  long heapFloats(int batchSize);

  /**
   * What it may keep beyond that, for many threads or as padding. The size of a slice does not
   * depend on it.
   */
  default long extraHeapFloats(int batchSize) {
    return 0;
  }

  /** Returns a matrix of this layer, which stays valid until its next pass. */
  Matrix forward(Matrix input, Pass pass);

  /**
   * Follows {@link #forward} of a learning pass. The receiver of the gradient may change the
   * parameters at once, so a layer must not read a parameter after it has passed on its gradient.
   *
   * @param gradOutput of the output; may be changed
   * @param pass may have only some items of the forward pass; both errors have a row for each
   * @return the error of the input; the first layer of a network does not compute it
   */
  Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver);

  /**
   * A slice of a batch on its way through the layers.
   *
   * @param firstItem its place in the batch
   * @param learning whether a backward pass follows
   * @param seed of the batch's random numbers
   * @param sample for each item, its row in the forward pass; null if the pass has all items
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Pass(
      int firstItem,
      int batchSize,
      boolean training,
      long seed,
      Splitter splitter,
      int @Nullable [] sampledRows) {

    public Pass(int firstItem, int batchSize, boolean training, long seed, Splitter splitter) {
      this(firstItem, batchSize, training, seed, splitter, null);
    }

    /** The backward pass of some items of this forward pass. */
    public Pass subset(int[] rows) {
      return new Pass(firstItem, rows.length, training, seed, splitter, rows);
    }

    /** The row that an item had in the forward pass. */
    public int forwardRow(int item) {
      return sampledRows == null ? item : sampledRows[item];
    }

    /** The live rows of this pass's items in a matrix of the forward pass. */
    Matrix select(Matrix forwardMatrix) {
      return sampledRows == null ? forwardMatrix : forwardMatrix.select(sampledRows);
    }

    /** Spreads work on single items over the threads; see {@link Splitter} for the cost. */
    void forEachItem(long costEach, IntConsumer item) {
      splitter.forEachRow(batchSize, costEach, item);
    }
  }
}
