package io.trainyard.node.master.dispatch;

import io.trainyard.node.messaging.Journal;
import io.trainyard.node.time.MonotonicTimer;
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
    BooleanSupplier workerIsStarting) {}
