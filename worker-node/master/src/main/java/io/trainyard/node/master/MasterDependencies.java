package io.trainyard.node.master;

import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.time.MonotonicTimer;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/**
 * The connections of {@link MasterCore} to the rest of the node.
 *
 * @param timer used only for its monotonic time
 * @param jitter random numbers from 0 (inclusive) to 1 (exclusive)
 * @param workerIsStarting whether a supervisor starts a worker for a run that has none
 */
public record MasterDependencies(
    Journal journal,
    MonotonicTimer timer,
    TaskSender tasks,
    ProbeSender probes,
    DatasetReadiness datasets,
    WeightsReadiness weights,
    DoubleSupplier jitter,
    BooleanSupplier workerIsStarting) {

  /** Sends tasks to the worker that reads a partition of the tasks topic. */
  @FunctionalInterface
  public interface TaskSender {

    /** Sends a task without blocking. The future fails if the outcome is unknown. */
    CompletableFuture<?> send(int partition, Task task);
  }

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
}
