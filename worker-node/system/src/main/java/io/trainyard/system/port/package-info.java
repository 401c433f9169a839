/** Finds out which user owns the process that listens on a port. */
@NullMarked
package io.trainyard.system.port;

import org.jspecify.annotations.NullMarked;
