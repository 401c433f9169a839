/**
 * The layers on {@link io.trainyard.simd.featuremap.FeatureMap}s: batch normalization, pooling and
 * residual blocks. The first and the last also take vectors, which are maps of one pixel.
 */
@NullMarked
package io.trainyard.simd.featuremap;

import org.jspecify.annotations.NullMarked;
