/** Finds the programs of this installation: class paths, Java, Redis and the native libraries. */
@NullMarked
package io.trainyard.localcluster.install;

import org.jspecify.annotations.NullMarked;
