/** Writes and reads the journal, heartbeats, metrics and log lines as records of the log. */
@NullMarked
package io.trainyard.node.messaging;

import org.jspecify.annotations.NullMarked;
