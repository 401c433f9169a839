package io.trainyard.node.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.time.ExecutorShutdown;
import io.trainyard.system.thread.DaemonThreads;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Executes requests that block, on a bounded number of named threads and with a bounded queue.
 * Requests beyond that are rejected as BUSY and counted. Thread-safe.
 */
public final class RequestExecutor implements AutoCloseable {
  private static final long IDLE_SECONDS = 30;
  private static final long CLOSE_SECONDS = 3;

  private final ThreadPoolExecutor executor;
  private final Counter rejected;

  public RequestExecutor(String name, int threads, int waiting, MeterRegistry registry) {
    AtomicInteger number = new AtomicInteger();
    executor =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(waiting),
            task -> DaemonThreads.unstarted("http-" + name + "-" + number.incrementAndGet(), task));
    executor.allowCoreThreadTimeOut(true);
    Tags tags = Tags.of("pool", name);
    rejected = registry.counter(MetricNames.HTTP_REJECTED, tags);
    registry.gauge(
        MetricNames.HTTP_CALLS_ACTIVE, tags, executor, ThreadPoolExecutor::getActiveCount);
    registry.gauge(MetricNames.HTTP_CALLS_QUEUED, tags, executor, pool -> pool.getQueue().size());
  }

  /**
   * Does the work on a thread of the executor and completes the future on the context, after
   * everything that the work itself has scheduled there.
   */
  public <T> Future<T> execute(Context context, Callable<T> work) {
    try {
      CompletableFuture<T> done =
          CompletableFuture.supplyAsync(() -> callUnchecked(work), executor);
      // A completed future would call a new listener at once, before the tasks that wait on the
      // context.
      return Future.fromCompletionStage(
          done.whenCompleteAsync(
              (value, failure) -> {}, task -> context.runOnContext(now -> task.run())),
          context);
    } catch (RejectedExecutionException e) {
      rejected.increment();
      return Future.failedFuture(
          new TrainyardException(
              ErrorCode.BUSY, "Too many requests are waiting; try again in a moment.", e));
    }
  }

  /**
   * Like {@link #execute(Context, Callable)}, with a time limit that includes the wait for a
   * thread. After it, the client receives BUSY, and work that has not started never does.
   */
  public <T> Future<T> execute(Context context, Duration timeout, Callable<T> work) {
    long start = System.nanoTime();
    Callable<T> timed =
        () -> {
          if (System.nanoTime() - start > timeout.toNanos()) {
            throw timedOut(timeout, null);
          }
          return work.call();
        };
    return execute(context, timed)
        .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .recover(failure ->
            Future.failedFuture(
                failure instanceof TimeoutException ? timedOut(timeout, failure) : failure));
  }

  private TrainyardException timedOut(Duration timeout, @Nullable Throwable cause) {
    rejected.increment();
    return new TrainyardException(
        ErrorCode.BUSY,
        "No answer within " + timeout.toSeconds() + " s; try again in a moment.",
        cause);
  }

  private static <T> T callUnchecked(Callable<T> work) {
    try {
      return work.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new CompletionException(e);
    }
  }

  /** Gives running requests a short time to finish, then interrupts them. */
  @Override
  public void close() {
    ExecutorShutdown.awaitOrInterrupt(executor, Duration.ofSeconds(CLOSE_SECONDS));
  }
}
