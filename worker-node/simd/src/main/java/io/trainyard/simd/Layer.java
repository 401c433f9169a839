package io.trainyard.simd;

import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A layer of a {@link SimdNetwork}. Its input and output have one row for each item; an item with
 * several dimensions is flattened in row-major order. Not thread-safe.
 */
public interface Layer {
  /** Returns the number of floats in the output of one item. */
  int outputSize();

  default int parameterCount() {
    return 0;
  }

  /** Returns whether it has parameters that training changes. */
  default boolean isTrained() {
    return parameterCount() > 0;
  }

  /** Returns how many floats the layer keeps in the heap while it trains on so many items. */
  long heapFloats(int batchSize);

  /**
   * Returns how many floats it may keep beyond {@link #heapFloats}, for many threads or as padding.
   * They do not influence the size of a micro-batch.
   */
  default long extraHeapFloats(int batchSize) {
    return 0;
  }

  /**
   * Returns the output, of shape (batch, outputSize). It stays valid until the next pass. The input
   * must not change.
   */
  Matrix forward(Matrix input, Pass pass);

  /**
   * Hands the gradient of the parameters to the receiver, after a {@link #forward} in training. The
   * receiver may update the parameters at once, so a layer must not read a parameter after it has
   * handed over its gradient.
   *
   * @param gradOutput the gradient of the output, which the layer may overwrite
   * @param pass may have only some items of the forward pass; gradOutput and the result have a row
   *     for each of them
   * @return the gradient of the input. If no earlier layer is trained, nothing needs it, and a
   *     layer may return a placeholder.
   */
  Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver);

  /**
   * The place of a micro-batch. The parameters do not change from the first to the last of a batch.
   *
   * @param firstItem the position of its first item in the whole batch
   * @param earlierMicroBatches about how many came before it in the whole training
   */
  record Position(int firstItem, boolean isFirst, boolean isLast, long earlierMicroBatches) {}

  /**
   * A forward or backward pass of one micro-batch through the layers.
   *
   * @param position where the micro-batch lies in its batch
   * @param batchSize the number of items in this pass
   * @param training whether a backward pass follows, and dropout is active
   * @param seed the seed of the whole batch's random numbers
   * @param sampledRows for each item, its row in the forward pass; null if the pass has all items
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Pass(
      Position position,
      int batchSize,
      boolean training,
      long seed,
      Splitter splitter,
      int @Nullable [] sampledRows) {

    /** Creates the only pass of a first step. */
    public static Pass ofFirstStep(
        int firstItem, int batchSize, boolean training, long seed, Splitter splitter) {
      return new Pass(
          new Position(firstItem, true, true, 0), batchSize, training, seed, splitter, null);
    }

    public int firstItem() {
      return position.firstItem();
    }

    /** Returns a backward pass that has only these rows of this forward pass. */
    public Pass subset(int[] rows) {
      return new Pass(position, rows.length, training, seed, splitter, rows);
    }

    /** Returns the row that an item of this pass had in the forward pass. */
    public int forwardRow(int item) {
      return sampledRows == null ? item : sampledRows[item];
    }

    /** Returns a view of the rows that this pass's items have in a matrix of the forward pass. */
    Matrix select(Matrix forwardMatrix) {
      return sampledRows == null ? forwardMatrix : forwardMatrix.select(sampledRows);
    }

    /** Spreads work on single items over the threads. {@link Splitter} defines the unit of cost. */
    public void forEachItem(long costEach, IntConsumer item) {
      splitter.forEachRow(batchSize, costEach, item);
    }
  }
}
