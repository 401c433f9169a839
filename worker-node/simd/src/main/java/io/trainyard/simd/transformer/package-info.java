/**
 * The forward and backward pass of a transformer whose weights are frozen and whose adapters learn.
 * A matrix has one row for each token, and sequences need no padding tokens. The rules of {@link
 * io.trainyard.simd} hold.
 */
@NullMarked
package io.trainyard.simd.transformer;

import org.jspecify.annotations.NullMarked;
