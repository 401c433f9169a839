package io.trainyard.node.embedding;

import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** Spreads work over the free threads, while the calling one keeps its claims and can stop. */
final class StoppableWork {
  private StoppableWork() {}

  /**
   * Returns the results in the order of the pieces.
   *
   * @param step called on this thread, before each of its pieces and while it waits; throws to stop
   */
  static <T> List<T> map(int pieces, int atOnce, Runnable step, IntFunction<T> piece) {
    BooleanSupplier stepping =
        () -> {
          step.run();
          return false;
        };
    ComputeThreads.Task<T> task =
        (index, stopped) ->
            stopped.getAsBoolean() ? Optional.empty() : Optional.of(piece.apply(index));
    try {
      return ComputeThreads.shared().map(pieces, atOnce, stepping, task).orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
