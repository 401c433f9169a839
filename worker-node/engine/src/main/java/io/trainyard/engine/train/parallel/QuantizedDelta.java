package io.trainyard.engine.train.parallel;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.engine.archive.FloatArray;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The difference between two parameter vectors, quantized to 4 bits per parameter.
 *
 * <p>A group of 64 values takes 36 bytes: a float {@code scale = max(abs(value)) / 7}, and for each
 * value the level {@code round(value / scale)}, from -7 to 7, stored with 7 added. Senders carry
 * the quantization error over into their next delta (error feedback), so it does not accumulate.
 */
@SuppressWarnings("ArrayRecordComponent")
public record QuantizedDelta(byte[] bytes) {
  private static final int GROUP_SIZE = 64;
  private static final int GROUP_BYTES = Float.BYTES + GROUP_SIZE / 2;
  private static final int MAX_LEVEL = 7;

  /** Quantizes {@code to - from}. If a difference is not finite, neither is the {@link #norm}. */
  public static QuantizedDelta between(FloatArray from, FloatArray to) {
    QuantizedDelta delta = new QuantizedDelta(new byte[bytesFor(from.length())]);
    float[] before = new float[BLOCK];
    float[] difference = new float[BLOCK];
    for (int offset = 0; offset < from.length(); offset += BLOCK) {
      int count = Math.min(BLOCK, from.length() - offset);
      from.get(offset, before, count);
      to.get(offset, difference, count);
      for (int i = 0; i < count; i++) {
        difference[i] -= before[i];
      }
      Arrays.fill(difference, count, BLOCK, 0);
      for (int groupStart = 0; groupStart < count; groupStart += GROUP_SIZE) {
        delta.quantizeGroup(bytesFor(offset + groupStart), difference, groupStart);
      }
    }
    return delta;
  }

  public static int bytesFor(int parameterCount) {
    return (parameterCount + GROUP_SIZE - 1) / GROUP_SIZE * GROUP_BYTES;
  }

  public void addTo(FloatArray parameters) {
    apply(parameters, 1, parameters::put);
  }

  public void subtractFrom(FloatArray parameters) {
    apply(parameters, -1, parameters::put);
  }

  /** Passes {@code parameters + delta} to the sink, and leaves the parameters unchanged. */
  public void streamSum(FloatArray parameters, HelperWorkers.ParameterSink sink) {
    apply(parameters, 1, sink);
  }

  /** Returns the Euclidean norm of the dequantized delta. */
  public double norm() {
    double sumOfSquares = 0;
    for (int byteOffset = 0; byteOffset < bytes.length; byteOffset += GROUP_BYTES) {
      int sumOfSquaredLevels = 0;
      for (int i = byteOffset + Float.BYTES; i < byteOffset + GROUP_BYTES; i++) {
        sumOfSquaredLevels +=
            lowLevel(bytes[i]) * lowLevel(bytes[i]) + highLevel(bytes[i]) * highLevel(bytes[i]);
      }
      double scale = scaleAt(byteOffset);
      sumOfSquares += scale * scale * sumOfSquaredLevels;
    }
    return Math.sqrt(sumOfSquares);
  }

  private void apply(FloatArray parameters, int sign, HelperWorkers.ParameterSink sink) {
    float[] block = new float[BLOCK];
    for (int offset = 0; offset < parameters.length(); offset += BLOCK) {
      int count = Math.min(BLOCK, parameters.length() - offset);
      parameters.get(offset, block, count);
      for (int groupStart = 0; groupStart < count; groupStart += GROUP_SIZE) {
        addDequantizedGroup(bytesFor(offset + groupStart), sign, block, groupStart);
      }
      sink.accept(offset, block, count);
    }
  }

  private void quantizeGroup(int byteOffset, float[] values, int from) {
    // The bit patterns of positive floats are ordered like their values, with NaN last, and are
    // faster to compare.
    int maxAbsBits = 0;
    for (int i = from; i < from + GROUP_SIZE; i++) {
      maxAbsBits = Math.max(maxAbsBits, Float.floatToRawIntBits(values[i]) & Integer.MAX_VALUE);
    }
    float scale = Float.intBitsToFloat(maxAbsBits) / MAX_LEVEL;
    float inverseScale = scale >= Float.MIN_NORMAL ? 1 / scale : 0;
    ByteBuffer.wrap(bytes).putFloat(byteOffset, scale);
    for (int i = 0; i < GROUP_SIZE / 2; i++) {
      int low = (int) (values[from + 2 * i] * inverseScale + (MAX_LEVEL + 0.5f));
      int high = (int) (values[from + 2 * i + 1] * inverseScale + (MAX_LEVEL + 0.5f));
      bytes[byteOffset + Float.BYTES + i] = (byte) (low | (high << 4));
    }
  }

  private void addDequantizedGroup(int byteOffset, int sign, float[] values, int from) {
    float scale = sign * scaleAt(byteOffset);
    for (int i = 0; i < GROUP_SIZE / 2; i++) {
      byte pair = bytes[byteOffset + Float.BYTES + i];
      values[from + 2 * i] += scale * lowLevel(pair);
      values[from + 2 * i + 1] += scale * highLevel(pair);
    }
  }

  private float scaleAt(int byteOffset) {
    return ByteBuffer.wrap(bytes).getFloat(byteOffset);
  }

  private static int lowLevel(byte pair) {
    return (pair & 0xF) - MAX_LEVEL;
  }

  private static int highLevel(byte pair) {
    return ((pair >> 4) & 0xF) - MAX_LEVEL;
  }
}
