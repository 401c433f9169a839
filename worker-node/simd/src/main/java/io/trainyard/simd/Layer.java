package io.trainyard.simd;

import java.util.function.IntConsumer;

/** One step of a {@link SimdNetwork}. Each row of its matrices is an item. Not thread-safe. */
public interface Layer {
  /** The numbers in the output of an item. */
  int outputs();

  default int parameters() {
    return 0;
  }

  /** The numbers that the layer keeps in the heap while it learns a slice of this size. */
  long heapNumbers(int items);

  /**
   * What it may keep beyond that, for many threads or as padding. The size of a slice does not
   * depend on it.
   */
  default long extraHeapNumbers(int items) {
    return 0;
  }

  /** Returns a matrix of this layer, which stays valid until its next pass. */
  Matrix forward(Matrix input, Pass pass);

  /**
   * Follows {@link #forward} of a learning pass. The receiver of the gradient may change the
   * parameters at once, so a layer must not read a parameter after it has passed on its gradient.
   *
   * @param error of the output; may be changed
   * @return the error of the input; the first layer of a network does not compute it
   */
  Matrix backward(Matrix error, Pass pass, GradientReceiver gradient);

  /**
   * A slice of a batch on its way through the layers.
   *
   * @param firstItem its place in the batch
   * @param learning whether a backward pass follows
   * @param seed of the batch's random numbers
   */
  record Pass(int firstItem, int items, boolean learning, long seed, Splitter splitter) {
    /** Spreads work on single items over the threads; see {@link Splitter} for the cost. */
    void forEachItem(long costEach, IntConsumer item) {
      splitter.forEachRow(items, costEach, item);
    }
  }
}
