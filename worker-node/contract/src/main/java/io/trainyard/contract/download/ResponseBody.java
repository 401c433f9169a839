package io.trainyard.contract.download;

import io.trainyard.contract.download.DownloadException.Kind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The body of a response, for one thread that reads it with a limit on each wait. */
final class ResponseBody implements Flow.Subscriber<List<ByteBuffer>>, AutoCloseable {
  private final BlockingQueue<CompletableFuture<Optional<List<ByteBuffer>>>> arrived =
      new LinkedBlockingQueue<>();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

  /** The next bytes; empty at the end. */
  Optional<List<ByteBuffer>> next(Duration timeout) throws DownloadException, InterruptedException {
    var unused = subscription.thenAccept(source -> source.request(1));
    var next = arrived.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
    if (next == null) {
      throw new DownloadException(
          Kind.TEMPORARY, "no more bytes came within " + timeout.toSeconds() + " s");
    }
    try {
      return next.get();
    } catch (ExecutionException e) {
      throw new DownloadException(Kind.TEMPORARY, "the connection ended", e);
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription.complete(given);
  }

  @Override
  public void onNext(List<ByteBuffer> bytes) {
    arrived.add(CompletableFuture.completedFuture(Optional.of(bytes)));
  }

  @Override
  public void onError(Throwable failure) {
    arrived.add(CompletableFuture.failedFuture(failure));
  }

  @Override
  public void onComplete() {
    arrived.add(CompletableFuture.completedFuture(Optional.empty()));
  }

  @Override
  public void close() {
    var unused = subscription.thenAccept(Flow.Subscription::cancel);
  }
}
