/** Arithmetic on single vectors, such as argmax and distances, and the threads of the fast path. */
@NullMarked
package io.trainyard.engine.vectors;

import org.jspecify.annotations.NullMarked;
