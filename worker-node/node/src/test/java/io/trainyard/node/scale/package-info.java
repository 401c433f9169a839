/** Measures a master with many workers and runs; docs/operate/scale-out.md has the results. */
@NullMarked
package io.trainyard.node.scale;

import org.jspecify.annotations.NullMarked;
