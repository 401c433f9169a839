/**
 * The services of the master for runs, searches, models and workers. {@link MasterCore} drives the
 * packages {@code assignment} and {@code lostworkers}.
 */
@NullMarked
package io.trainyard.node.master;

import org.jspecify.annotations.NullMarked;
