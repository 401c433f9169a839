/** Checks whether a service is ready, with a request in its own protocol. */
@NullMarked
package io.trainyard.localcluster.readiness;

import org.jspecify.annotations.NullMarked;
