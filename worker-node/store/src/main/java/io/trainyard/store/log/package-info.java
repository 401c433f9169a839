/** The ordered log of the journal, tasks, metrics, log lines and heartbeats. */
@NullMarked
package io.trainyard.store.log;

import org.jspecify.annotations.NullMarked;
