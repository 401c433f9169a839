/** Convolutions of pictures with their pooling, forward and backward. */
@NullMarked
package io.trainyard.simd.convolution;

import org.jspecify.annotations.NullMarked;
