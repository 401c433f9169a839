/** Finds the programs of this installation: class paths, Java, Redis and the maths library. */
@NullMarked
package io.trainyard.localcluster.install;

import org.jspecify.annotations.NullMarked;
