package io.trainyard.node.worker;

import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;

/**
 * All connections of {@link WorkerCore} to the outside.
 *
 * @param timer its only thread; no task may block it
 * @param clock for timestamps that people read; no decision depends on it
 */
public record WorkerDependencies(
    Journal journal,
    MonotonicTimer timer,
    HeartbeatSender heartbeats,
    TrainingBackend backend,
    Clock clock,
    ProcessExit processExit) {

  /** Sends heartbeats to the masters. Never blocks. */
  @FunctionalInterface
  public interface HeartbeatSender {
    /** The result completes, normally or not, within a few seconds. */
    CompletableFuture<?> send(Heartbeat.OfWorker heartbeat);
  }

  /** Ends the process at once, without cleaning up, so that the supervisor restarts it. */
  @FunctionalInterface
  public interface ProcessExit {
    void exit(String why);
  }
}
