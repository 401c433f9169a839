package io.trainyard.simd.featuremap.convolution;

import io.trainyard.simd.AlignedFloats;

/**
 * The working memory of a thread, which all convolutions share so that it stays in the cache of its
 * core. It holds nothing from one piece of work to the next.
 */
final class ConvolutionMemory {
  private static final ThreadLocal<ConvolutionMemory> CURRENT =
      ThreadLocal.withInitial(ConvolutionMemory::new);

  // The matrices of the lowering. In the backward pass, they also hold the gradients.
  final AlignedFloats inputs = new AlignedFloats();
  final AlignedFloats outputs = new AlignedFloats();

  // Copies of one item, with their margins.
  final AlignedFloats input = new AlignedFloats();
  final AlignedFloats output = new AlignedFloats();
  final AlignedFloats gradInput = new AlignedFloats();

  final Maxima maxima = new Maxima();

  private final AlignedFloats strip = new AlignedFloats();

  private ConvolutionMemory() {}

  static ConvolutionMemory current() {
    return CURRENT.get();
  }

  /** Aligning takes a microsecond, which is too long for each strip. */
  AlignedFloats strip(int length) {
    return strip.origin + length <= strip.array.length ? strip : strip.reserve(length);
  }
}
