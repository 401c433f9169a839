/** Chooses the ports of the local cluster. */
@NullMarked
package io.trainyard.localcluster.port;

import org.jspecify.annotations.NullMarked;
