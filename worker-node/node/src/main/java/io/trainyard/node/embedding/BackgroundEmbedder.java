package io.trainyard.node.embedding;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.node.messaging.NamedThreads;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Loads an encoder on a thread of its own. That can take long, because the weights may have to be
 * copied first, and the training thread must be able to stop meanwhile.
 */
final class BackgroundEmbedder implements AutoCloseable {
  private static final long STEP_MILLIS = 200;

  private final CompletableFuture<Embedder> loaded = new CompletableFuture<>();

  private BackgroundEmbedder() {}

  static BackgroundEmbedder load(Callable<Embedder> opening) {
    BackgroundEmbedder embedder = new BackgroundEmbedder();
    NamedThreads.daemon("encoder-load", () -> embedder.open(opening)).start();
    return embedder;
  }

  private void open(Callable<Embedder> opening) {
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
  Embedder await(Runnable step) {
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
    var unused = loaded.thenAccept(Embedder::close);
  }
}
