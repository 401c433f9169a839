package io.trainyard.node.master;

import io.trainyard.node.messaging.Journal;
import io.trainyard.node.time.MonotonicTimer;
import java.util.function.DoubleSupplier;

/**
 * The connections of {@link MasterCore} to the rest of the node.
 *
 * @param timer used only for its monotonic time
 * @param jitter random numbers from 0 (inclusive) to 1 (exclusive)
 */
public record MasterDependencies(
    Journal journal,
    MonotonicTimer timer,
    TaskSender tasks,
    KafkaProbeSender probes,
    DatasetReadiness datasets,
    WeightsReadiness weights,
    DoubleSupplier jitter) {}
