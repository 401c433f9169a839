/**
 * The micro-kernels of {@link io.trainyard.simd.MatMul}. Each computes a tile {@code result[r, c]
 * += the sum over i of left[r, i] * panel[i, c]} in registers. In their variables, a digit is the
 * row of the tile, and a letter is the vector within that row.
 */
@NullMarked
package io.trainyard.simd.tile;

import org.jspecify.annotations.NullMarked;
