/** The configuration files, command line and environment of each service. */
@NullMarked
package io.trainyard.localcluster.launch;

import org.jspecify.annotations.NullMarked;
