/**
 * Convolutions and max pooling, forward and backward.
 *
 * <p>For pictures, start at {@code Conv2dLayers}; {@code Conv2dShape} defines the words
 * <em>patch</em> and <em>window</em>. The forward pass is {@code Conv2dMaxPoolRelu}, and the
 * backward pass is {@code Conv2dGradWeight} and {@code Conv2dGradInput}. For sequences, there are
 * {@code Conv1dLayer} and {@code GlobalMaxPool1dLayer}.
 */
@NullMarked
package io.trainyard.simd.convolution;

import org.jspecify.annotations.NullMarked;
