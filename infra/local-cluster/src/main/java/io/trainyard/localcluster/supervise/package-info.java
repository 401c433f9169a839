/** Starts, restarts and stops the services of the local cluster. */
@NullMarked
package io.trainyard.localcluster.supervise;

import org.jspecify.annotations.NullMarked;
