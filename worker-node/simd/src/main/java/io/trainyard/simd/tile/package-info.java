/** The innermost loops of matrix products. */
@NullMarked
package io.trainyard.simd.tile;

import org.jspecify.annotations.NullMarked;
