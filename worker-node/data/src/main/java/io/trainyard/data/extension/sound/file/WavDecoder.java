package io.trainyard.data.extension.sound.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Decodes WAV and RF64 with integers, floats, A-law or mu-law. The JDK's reader knows no RF64, and
 * finds no samples if a recorder has left their size at 0.
 */
final class WavDecoder implements SoundDecoder {
  private static final int PCM = 1;
  private static final int FLOAT = 3;
  private static final int A_LAW = 6;
  private static final int MU_LAW = 7;
  private static final int EXTENSIBLE = 0xFFFE;
  private static final int FORMAT_BYTES = 26;
  private static final int BLOCK_BYTES = 1 << 15;
  private static final int EXAMINED_BYTES = 4 << 20;

  /** Programs that write to a pipe declare this size or a larger one. */
  private static final long STREAMED = 0x7FFF_0000L;

  private final BufferedInputStream in;
  private final ByteBuffer format;
  private final int coding;
  private final int channels;
  private final PcmLayout layout;
  private final boolean sized;
  private long left;

  WavDecoder(BufferedInputStream in) throws IOException {
    this.in = in;
    in.skipNBytes(12);
    ByteBuffer found = read(0);
    ByteBuffer chunk = read(8);
    for (; !is(chunk, "data"); chunk = read(8)) {
      long size = Integer.toUnsignedLong(chunk.getInt(4));
      int used = is(chunk, "fmt ") ? (int) Math.min(size, FORMAT_BYTES) : 0;
      found = used > 0 ? read(used) : found;
      in.skipNBytes(size - used + size % 2);
    }
    format = found;
    coding = format.getChar(format.getChar(0) == EXTENSIBLE ? 24 : 0);
    channels = format.getChar(2);
    int width = (format.getChar(14) + 7) / Byte.SIZE;
    boolean known =
        switch (coding) {
          case PCM -> width >= 1 && width <= Integer.BYTES;
          case FLOAT -> width == Float.BYTES || width == Double.BYTES;
          case A_LAW, MU_LAW -> width == 1;
          default -> false;
        };
    if (channels == 0) {
      throw new IOException("a WAV file without channels");
    } else if (!known) {
      throw new UnsupportedEncodingException("a WAV file of coding " + coding);
    }
    long size = Integer.toUnsignedLong(chunk.getInt(4));
    sized = size > 0 && size < STREAMED;
    left = sized ? size : Long.MAX_VALUE;
    layout = coding == PCM ? layout(stated(width)) : new PcmLayout(width, 0);
  }

  private PcmLayout.Stated stated(int width) {
    int bits = format.getChar(14);
    int valid = format.getChar(0) == EXTENSIBLE ? format.getChar(18) : 0;
    int padded = width;
    for (int frame : new int[] {format.getChar(12), format.getInt(8) / Math.max(1, rate())}) {
      if (frame % channels == 0 && frame / channels <= Integer.BYTES) {
        padded = Math.max(padded, frame / channels);
      }
    }
    return new PcmLayout.Stated(valid > 0 && valid < bits ? valid : bits, width, padded, channels);
  }

  private PcmLayout layout(PcmLayout.Stated stated) throws IOException {
    if (stated.isClear()) {
      return new PcmLayout(stated.width(), 0);
    }
    in.mark(EXAMINED_BYTES);
    ByteBuffer start = read((int) Math.min(left, EXAMINED_BYTES));
    in.reset();
    return PcmLayout.detect(stated, start, start.limit() < EXAMINED_BYTES);
  }

  private static boolean is(ByteBuffer chunk, String name) {
    return ISO_8859_1.decode(chunk.slice(0, 4)).toString().equals(name);
  }

  private ByteBuffer read(int bytes) throws IOException {
    return ByteBuffer.wrap(in.readNBytes(bytes)).order(ByteOrder.LITTLE_ENDIAN);
  }

  @Override
  public int rate() {
    return format.getInt(4);
  }

  @Override
  public float @Nullable [] next() throws IOException {
    int frame = channels * layout.width();
    ByteBuffer block = read((int) Math.min(left / frame, 1 + BLOCK_BYTES / frame) * frame);
    float[] mono = new float[block.remaining() / frame];
    if (mono.length == 0 && sized && left >= frame) {
      throw new EOFException("the header states " + left + " more bytes");
    }
    left -= (long) mono.length * frame;
    for (int i = 0; i < mono.length; i++) {
      for (int channel = 0; channel < channels; channel++) {
        mono[i] += sample(block);
      }
      mono[i] /= channels;
    }
    return mono.length == 0 ? null : mono;
  }

  private float sample(ByteBuffer block) {
    if (coding == FLOAT) {
      return layout.width() == Float.BYTES ? block.getFloat() : (float) block.getDouble();
    } else if (coding != PCM) {
      return expanded(block.get()) * 0x1p-15f;
    }
    return layout.read(block) * 0x1p-31f;
  }

  /** Expands a byte of G.711 to 16 bits. */
  private int expanded(int stored) {
    int bits = coding == A_LAW ? stored ^ 0x55 : ~stored;
    int exponent = (bits >> 4) & 7;
    int step = bits & 15;
    int size =
        coding == MU_LAW
            ? ((8 * step + 132) << exponent) - 132
            : exponent == 0 ? 16 * step + 8 : (16 * step + 264) << (exponent - 1);
    return stored < 0 ? size : -size;
  }
}
