package io.trainyard.node.master.predict;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.runtime.NativesMissingException;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/** Runs work on a thread that owns native memory, waits for it, and explains its failures. */
final class PredictionThread {
  private PredictionThread() {}

  static <T> T call(Executor thread, Callable<T> work, Runnable freeMemory) {
    FutureTask<T> task = new FutureTask<>(() -> withWordedFailures(work, freeMemory));
    thread.execute(task);
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainyardException(ErrorCode.NOT_READY, "The master is stopping.", e);
    }
  }

  private static <T> T withWordedFailures(Callable<T> work, Runnable freeMemory) throws Exception {
    try {
      return work.call();
    } catch (OutOfMemoryError e) {
      // ND4J throws this for arrays outside the heap. The process itself has enough memory.
      freeMemory.run();
      throw new TrainyardException(
          ErrorCode.BUSY,
          "The master does not have enough memory for this model at the moment.",
          e);
    } catch (LinkageError e) {
      throw new NativesMissingException(e);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The model could not be read: " + e.getMessage() + ".", e);
    }
  }
}
