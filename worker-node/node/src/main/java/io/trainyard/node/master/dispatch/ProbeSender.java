package io.trainyard.node.master.dispatch;

import java.util.concurrent.CompletableFuture;

/** Sends the master's probes to the heartbeats topic. */
@FunctionalInterface
public interface ProbeSender {

  /**
   * Sends a probe without blocking. The future completes, normally or not, when the outcome is
   * known.
   *
   * @param masterId unique to this process
   * @param number increases by one
   * @param appliedOffset the last journal offset that this master has applied
   */
  CompletableFuture<?> send(String masterId, long number, long appliedOffset);
}
