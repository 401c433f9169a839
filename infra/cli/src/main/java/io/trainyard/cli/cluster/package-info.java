/** The commands that start, show, share and stop a cluster on this computer. */
@NullMarked
package io.trainyard.cli.cluster;

import org.jspecify.annotations.NullMarked;
