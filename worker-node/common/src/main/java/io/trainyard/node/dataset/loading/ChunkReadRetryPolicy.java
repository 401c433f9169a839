package io.trainyard.node.dataset.loading;

import java.util.function.Supplier;

/** Decides whether requests to a store that is down are retried. Called by several threads. */
@FunctionalInterface
public interface ChunkReadRetryPolicy {
  /** Sends each request once; the caller sees the failure. */
  ChunkReadRetryPolicy NO_RETRY = Supplier::get;

  <T> T call(Supplier<T> request);
}
