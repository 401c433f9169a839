/** The stores of a cluster: Kafka, Cassandra and Redis together. */
@NullMarked
package io.trainyard.store.cluster;

import org.jspecify.annotations.NullMarked;
