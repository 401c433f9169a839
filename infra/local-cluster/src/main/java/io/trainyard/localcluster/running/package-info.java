/**
 * The running cluster in the supervisor's process: it starts the services, adds and removes
 * workers, and moves the data between modes.
 */
@NullMarked
package io.trainyard.localcluster.running;

import org.jspecify.annotations.NullMarked;
