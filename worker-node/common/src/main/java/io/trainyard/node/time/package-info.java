/** Time as an interface, so that tests and simulations control it. */
@NullMarked
package io.trainyard.node.time;

import org.jspecify.annotations.NullMarked;
