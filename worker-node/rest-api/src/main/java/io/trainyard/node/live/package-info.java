/** Event streams: one reader of Kafka on each node, and the subscriptions of its clients. */
@NullMarked
package io.trainyard.node.live;

import org.jspecify.annotations.NullMarked;
