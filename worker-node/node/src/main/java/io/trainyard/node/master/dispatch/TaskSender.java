package io.trainyard.node.master.dispatch;

import io.trainyard.contract.telemetry.Task;
import java.util.concurrent.CompletableFuture;

/** Sends tasks to the worker that reads a partition of the tasks topic. */
@FunctionalInterface
public interface TaskSender {

  /** Sends a task without blocking. The future fails if the outcome is unknown. */
  CompletableFuture<?> send(int partition, Task task);
}
