package io.trainyard.data.extension.sound.file;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The position of an integer in the bytes of a WAV sample. The format wants it in the high bits,
 * but ALSA writes it into the low ones under the same header, so the samples must tell.
 *
 * @param width the bytes of a sample
 * @param shift the unused bits above the number
 */
record PcmLayout(int width, int shift) {

  /**
   * What a header says.
   *
   * @param bits the bits of a sample
   * @param width the bytes of a sample by its bits
   * @param padded more bytes, if the block align or the byte rate says so; otherwise the width
   */
  record Stated(int bits, int width, int padded, int channels) {
    boolean isClear() {
      return width == 1 || bits == Byte.SIZE * padded;
    }
  }

  /**
   * @param start the first samples
   * @param whole whether they are all
   */
  static PcmLayout detect(Stated stated, ByteBuffer start, boolean whole) {
    PcmLayout high = new PcmLayout(stated.padded(), 0);
    PcmLayout low = new PcmLayout(stated.padded(), Byte.SIZE * stated.padded() - stated.bits());
    boolean wider = stated.padded() > stated.width();
    boolean fitsHigh = true;
    boolean signed = true;
    boolean unsigned = true;
    for (ByteBuffer rest = start.duplicate(); rest.remaining() >= high.width; ) {
      int value = high.read(rest);
      fitsHigh &= value << stated.bits() == 0;
      signed &= (value << low.shift) >> low.shift == value;
      unsigned &= (value << low.shift) >>> low.shift == value;
    }
    // Both fit a very quiet start, and 16 bits that ALSA has widened to 24.
    if ((signed || unsigned) && (!fitsHigh || (wider && whole))) {
      return low;
    } else if (fitsHigh || !wider) {
      return high;
    }
    // Nothing is padding: the header is wrong, or the spare bits are in use.
    PcmLayout packed = new PcmLayout(stated.width(), 0);
    return stated.width() < 3
        ? packed
        : Stream.of(packed, high, low)
            .min(Comparator.comparingDouble(layout -> layout.roughness(start, stated.channels())))
            .orElseThrow();
  }

  /** The mean step between samples. Bytes that are read in a wrong way are loud noise. */
  private double roughness(ByteBuffer start, int channels) {
    ByteBuffer rest = start.duplicate();
    int count = rest.remaining() / width;
    double[] before = new double[channels];
    double sum = 0;
    for (int i = 0; i < count; i++) {
      double value = read(rest);
      sum += Math.abs(value - before[i % channels]);
      before[i % channels] = value;
    }
    return sum / count;
  }

  /** The next sample, scaled to 32 bits. */
  int read(ByteBuffer block) {
    int value = 0;
    for (int i = 0; i < width; i++) {
      value = (value >>> 8) | (block.get() << 24);
    }
    // Only 8 bits have no sign.
    return width == 1 ? value ^ Integer.MIN_VALUE : value << shift;
  }
}
