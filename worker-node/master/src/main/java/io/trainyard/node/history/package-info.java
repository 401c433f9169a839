/** Copies the runs' telemetry from Kafka to Cassandra, where it outlives Kafka's retention. */
@NullMarked
package io.trainyard.node.history;

import org.jspecify.annotations.NullMarked;
