/**
 * The 2D convolution of any size, stride and padding. Start at {@link
 * io.trainyard.simd.featuremap.convolution.Conv2dLayer}.
 *
 * <p>A {@code Lowering} turns it into matrix products. It cuts the output into <em>tiles</em>, and
 * each tile into <em>points</em>. For each point, {@code outputs = inputs weights}, with a row for
 * each tile. {@code Im2ColLowering} has tiles of one pixel and one point. {@code WinogradLowering}
 * has tiles of 4x4 pixels and 36 points.
 */
@NullMarked
package io.trainyard.simd.featuremap.convolution;

import org.jspecify.annotations.NullMarked;
