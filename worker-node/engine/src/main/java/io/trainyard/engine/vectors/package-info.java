/** Arithmetic on single answers and items, and the threads of the fast path. */
@NullMarked
package io.trainyard.engine.vectors;

import org.jspecify.annotations.NullMarked;
