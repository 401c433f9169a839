package io.trainyard.store.cassandra.session;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends requests with LOCAL_QUORUM, and with LOCAL_ONE if nodes are down. With two replicas a
 * quorum is both of them, so one dead node would stop every request. After a fallback all requests
 * use LOCAL_ONE until a probe reaches a quorum again; otherwise each would wait for its timeout.
 * Safe for use by any thread.
 */
public final class ConsistencyFallback {
  private final boolean singleReplica;
  private final AtomicBoolean degraded = new AtomicBoolean();
  private final AtomicBoolean probing = new AtomicBoolean();

  /**
   * @param replicas number of nodes that store each row; with one, that node is a quorum
   */
  ConsistencyFallback(int replicas) {
    this.singleReplica = replicas == 1;
  }

  public record QuorumResult<T>(T value, boolean quorum) {}

  boolean isDegraded() {
    return degraded.get();
  }

  /**
   * Sends a request to a quorum, or else to one node. If both fail, fails as the second did.
   *
   * @param request sends the request; its argument is true for a quorum
   */
  <T> CompletionStage<QuorumResult<T>> execute(Function<Boolean, CompletionStage<T>> request) {
    if (degraded.get()) {
      return request.apply(false).thenApply(value -> new QuorumResult<>(value, singleReplica));
    }
    return request
        .apply(true)
        .thenApply(value -> new QuorumResult<>(value, true))
        .exceptionallyCompose(failure ->
            CassandraFailures.isUnavailable(failure)
                ? fallBackToOneNode(request)
                : CompletableFuture.failedFuture(failure));
  }

  private <T> CompletionStage<QuorumResult<T>> fallBackToOneNode(
      Function<Boolean, CompletionStage<T>> request) {
    return request
        .apply(false)
        .thenApply(value -> {
          degraded.set(!singleReplica);
          return new QuorumResult<>(value, singleReplica);
        });
  }

  /** After a fallback, sends one probe at a time to a quorum. A success ends the fallback. */
  void probeQuorum(Supplier<CompletionStage<?>> quorum) {
    if (!degraded.get() || !probing.compareAndSet(false, true)) {
      return;
    }
    quorum
        .get()
        .whenComplete((value, failure) -> {
          if (failure == null) {
            degraded.set(false);
          }
          probing.set(false);
        });
  }
}
