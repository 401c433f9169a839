/** The run protocol: how events change the run registry. No I/O, clock or threads. */
@NullMarked
package io.trainyard.node.run;

import org.jspecify.annotations.NullMarked;
