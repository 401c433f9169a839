/** The data folder of one topology, and the check that it fits the configuration. */
@NullMarked
package io.trainyard.localcluster.data;

import org.jspecify.annotations.NullMarked;
