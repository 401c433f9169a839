/** The log in Kafka. */
@NullMarked
package io.trainyard.store.kafka;

import org.jspecify.annotations.NullMarked;
