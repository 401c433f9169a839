package io.trainyard.node.worker;

import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Runs all of the worker's logic on the timer's thread, so that it needs no locks. Thread-safe. */
record WorkerExecutor(MonotonicTimer timer) {

  long nanoTime() {
    return timer.nanoTime();
  }

  void execute(Runnable task) {
    timer.after(Duration.ZERO, task);
  }

  void schedule(Duration delay, Runnable task) {
    timer.after(delay, task);
  }

  /** Runs the task soon and then again after each interval, even if it throws. */
  void executeEvery(Duration interval, Runnable task) {
    execute(() -> repeat(interval, task));
  }

  private void repeat(Duration interval, Runnable task) {
    timer.after(interval, () -> repeat(interval, task));
    task.run();
  }

  <T> void whenDone(CompletableFuture<T> future, Consumer<T> done, Consumer<Throwable> failed) {
    var _ =
        future.whenComplete((value, failure) ->
            execute(() -> {
              if (failure == null) {
                done.accept(value);
              } else {
                failed.accept(cause(failure));
              }
            }));
  }

  private static Throwable cause(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }
}
