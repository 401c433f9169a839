package io.trainyard.node.embedding;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.thread.DaemonThreads;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Loads an encoder on a thread of its own. That can take long, because the weights may have to be
 * copied first, and the training thread must be able to stop meanwhile.
 */
public final class BackgroundEncoder<T> implements AutoCloseable {
  private static final long STEP_MILLIS = 200;

  private final CompletableFuture<T> loaded = new CompletableFuture<>();
  private final Consumer<T> free;

  private BackgroundEncoder(Consumer<T> free) {
    this.free = free;
  }

  public static <T> BackgroundEncoder<T> load(Callable<T> opening, Consumer<T> free) {
    BackgroundEncoder<T> encoder = new BackgroundEncoder<>(free);
    DaemonThreads.start("encoder-load", () -> encoder.open(opening));
    return encoder;
  }

  private void open(Callable<T> opening) {
    try {
      loaded.complete(opening.call());
    } catch (Exception | Error e) {
      loaded.completeExceptionally(e);
    }
  }

  /**
   * Waits until the encoder is loaded.
   *
   * @param step called meanwhile; throws to stop waiting
   */
  public T await(Runnable step) {
    while (true) {
      try {
        return loaded.get(STEP_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        step.run();
      } catch (ExecutionException e) {
        if (e.getCause() instanceof TrainyardException known) {
          throw known;
        }
        throw new TrainyardException(
            ErrorCode.INTERNAL, "The encoder cannot be loaded: " + e.getCause(), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new TrainyardException(
            ErrorCode.NOT_READY, "Interrupted while an encoder was being loaded.", e);
      }
    }
  }

  /** Frees the encoder, or has it freed as soon as it is loaded. */
  @Override
  public void close() {
    var _ = loaded.thenAccept(free);
  }
}
