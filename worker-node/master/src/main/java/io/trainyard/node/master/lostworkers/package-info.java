/**
 * Notices lost workers. {@link HeartbeatMonitor} finds those that are silent, and {@link
 * LostAttemptDetector} ends their attempts, so that the runs are assigned again.
 */
@NullMarked
package io.trainyard.node.master.lostworkers;

import org.jspecify.annotations.NullMarked;
