package io.trainyard.engine.train.merging;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.parallel.HelperWorkers.ParameterSink;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two parameter vectors, quantized to 2, 4 or 8 bits per parameter.
 *
 * <p>The first byte is the number of bits. Each group of 64 values follows as a scale (the upper
 * half of a float) and the values' levels, which are evenly spaced around zero. Senders carry the
 * quantization error over into their next delta (error feedback), so it does not accumulate.
 */
@SuppressWarnings("ArrayRecordComponent")
public record QuantizedDelta(byte[] bytes) {
  private static final int GROUP_SIZE = 64;

  /** Quantizes {@code to - from}. If a difference is not finite, neither is the {@link #norm}. */
  public static QuantizedDelta between(FloatArray from, FloatArray to, int bits) {
    return quantize(from, to, bits);
  }

  /** Quantizes the values themselves, such as a gradient. */
  public static QuantizedDelta of(FloatArray values, int bits) {
    return quantize(null, values, bits);
  }

  private static QuantizedDelta quantize(@Nullable FloatArray from, FloatArray to, int bits) {
    QuantizedDelta delta = new QuantizedDelta(new byte[bytesFor(to.length(), bits)]);
    delta.bytes[0] = (byte) bits;
    float[] before = new float[BLOCK];
    float[] difference = new float[BLOCK];
    for (int offset = 0; offset < to.length(); offset += BLOCK) {
      int count = Math.min(BLOCK, to.length() - offset);
      if (from != null) {
        from.get(offset, before, count);
      }
      to.get(offset, difference, count);
      for (int i = 0; i < count; i++) {
        difference[i] -= before[i];
      }
      Arrays.fill(difference, count, BLOCK, 0);
      for (int start = 0; start < count; start += GROUP_SIZE) {
        delta.quantizeGroup(bytesFor(offset + start, bits), difference, start);
      }
    }
    return delta;
  }

  public static int bytesFor(int parameterCount, int bits) {
    int groups = (parameterCount + GROUP_SIZE - 1) / GROUP_SIZE;
    return 1 + groups * (Short.BYTES + GROUP_SIZE * bits / Byte.SIZE);
  }

  /** Returns whether this is a whole delta for so many parameters. All other methods need one. */
  public boolean isCompleteFor(int parameterCount) {
    return bytes.length > 0
        && (bits() == 2 || bits() == 4 || bits() == 8)
        && bytes.length == bytesFor(parameterCount, bits());
  }

  public int bits() {
    return bytes[0];
  }

  /** Passes the dequantized values to the sink, block by block. */
  public void stream(int parameterCount, ParameterSink sink) {
    float[] block = new float[BLOCK];
    for (int offset = 0; offset < parameterCount; offset += BLOCK) {
      int count = Math.min(BLOCK, parameterCount - offset);
      for (int start = 0; start < count; start += GROUP_SIZE) {
        dequantizeGroup(bytesFor(offset + start, bits()), block, start);
      }
      sink.accept(offset, block, count);
    }
  }

  /** Adds the values, multiplied by a factor, to the parameters. */
  public void addTo(FloatArray parameters, float factor) {
    float[] sum = new float[BLOCK];
    stream(
        parameters.length(),
        (offset, block, count) -> {
          parameters.get(offset, sum, count);
          for (int i = 0; i < count; i++) {
            sum[i] += factor * block[i];
          }
          parameters.put(offset, sum, count);
        });
  }

  /**
   * Returns the Euclidean norm of the groups' largest possible values, divided by 3. That is near
   * the norm of a bell-shaped delta, and needs no pass over the values.
   */
  public double norm() {
    int groupBytes = bytesFor(GROUP_SIZE, bits()) - 1;
    double sumOfSquares = 0;
    for (int at = 1; at < bytes.length; at += groupBytes) {
      double scale = scaleAt(at);
      sumOfSquares += scale * scale;
    }
    return Math.sqrt(sumOfSquares * GROUP_SIZE) * Math.max(1, topLevel() / 6.0);
  }

  /** Two bits have no level for zero, which would leave only two for all other values. */
  private int topLevel() {
    return bits() == 2 ? 3 : (1 << bits()) - 2;
  }

  private void quantizeGroup(int at, float[] values, int from) {
    int bits = bits();
    int top = topLevel();
    float scale = bits == 2 ? rootMeanSquare(values, from) : 2 * maxAbs(values, from) / top;
    // Rounding up keeps the largest value within the levels.
    int half = Float.isFinite(scale) ? (Float.floatToRawIntBits(scale) + 0xFFFF) >>> 16 : 0x7FC0;
    bytes[at] = (byte) (half >>> 8);
    bytes[at + 1] = (byte) half;
    float inverseScale = scale >= Float.MIN_NORMAL ? 1 / scaleAt(at) : 0;
    float middle = (top + 1) / 2f;
    for (int word = 0, next = at + Short.BYTES, i = 0; i < GROUP_SIZE; i++) {
      int level = (int) (values[from + i] * inverseScale + middle);
      word = word << bits | Math.max(0, Math.min(top, level));
      if (((i + 1) * bits & 7) == 0) {
        bytes[next++] = (byte) word;
      }
    }
  }

  private void dequantizeGroup(int at, float[] values, int from) {
    int bits = bits();
    int mask = (1 << bits) - 1;
    float scale = scaleAt(at);
    float lowest = -scale * topLevel() / 2;
    for (int i = 0; i < GROUP_SIZE; i++) {
      int bit = i * bits;
      int level = bytes[at + Short.BYTES + (bit >> 3)] >> (Byte.SIZE - bits - (bit & 7)) & mask;
      values[from + i] = lowest + scale * level;
    }
  }

  /** For normally distributed values, four levels at this distance have the least error. */
  private static float rootMeanSquare(float[] values, int from) {
    float sum = 0;
    for (int i = from; i < from + GROUP_SIZE; i++) {
      sum += values[i] * values[i];
    }
    return (float) Math.sqrt(sum / GROUP_SIZE);
  }

  /** The bits of positive floats are ordered like their values, with NaN last. */
  private static float maxAbs(float[] values, int from) {
    int largest = 0;
    for (int i = from; i < from + GROUP_SIZE; i++) {
      largest = Math.max(largest, Float.floatToRawIntBits(values[i]) & Integer.MAX_VALUE);
    }
    return Float.intBitsToFloat(largest);
  }

  private float scaleAt(int at) {
    return Float.intBitsToFloat(bytes[at] << 24 | (bytes[at + 1] & 0xFF) << 16);
  }
}
