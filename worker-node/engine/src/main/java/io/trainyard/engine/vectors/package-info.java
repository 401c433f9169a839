/** Arithmetic on single answers and items. */
@NullMarked
package io.trainyard.engine.vectors;

import org.jspecify.annotations.NullMarked;
