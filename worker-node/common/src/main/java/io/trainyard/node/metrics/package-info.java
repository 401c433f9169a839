/** Names of the node's metrics and the metrics of the process itself. */
@NullMarked
package io.trainyard.node.metrics;

import org.jspecify.annotations.NullMarked;
