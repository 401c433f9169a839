/**
 * Assigns queued runs to workers. {@link RunScheduler} opens attempts and sends their tasks, and
 * {@code QueueAssignment} chooses the workers.
 */
@NullMarked
package io.trainyard.node.master.assignment;

import org.jspecify.annotations.NullMarked;
