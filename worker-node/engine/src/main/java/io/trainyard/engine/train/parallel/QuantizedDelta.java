package io.trainyard.engine.train.parallel;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.engine.archive.FloatArray;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The difference between two sets of parameters, with 4 bits for each number. A group of 64 takes
 * 36 bytes: its step as a float, and for each number a multiple of the step from -7 to 7.
 */
@SuppressWarnings("ArrayRecordComponent")
public record QuantizedDelta(byte[] bytes) {
  private static final int GROUP = 64;
  private static final int GROUP_BYTES = Float.BYTES + GROUP / 2;
  private static final int LEVELS = 7;

  /** A difference that is not finite makes the {@link #norm} so, too. */
  public static QuantizedDelta between(FloatArray from, FloatArray to) {
    QuantizedDelta change = new QuantizedDelta(new byte[bytesFor(from.length())]);
    float[] before = new float[BLOCK];
    float[] difference = new float[BLOCK];
    for (int first = 0; first < from.length(); first += BLOCK) {
      int count = Math.min(BLOCK, from.length() - first);
      from.get(first, before, count);
      to.get(first, difference, count);
      for (int i = 0; i < count; i++) {
        difference[i] -= before[i];
      }
      Arrays.fill(difference, count, BLOCK, 0);
      for (int at = 0; at < count; at += GROUP) {
        change.writeGroup(bytesFor(first + at), difference, at);
      }
    }
    return change;
  }

  public static int bytesFor(int parameters) {
    return (parameters + GROUP - 1) / GROUP * GROUP_BYTES;
  }

  public void addTo(FloatArray parameters) {
    apply(parameters, 1, parameters::put);
  }

  public void subtractFrom(FloatArray parameters) {
    apply(parameters, -1, parameters::put);
  }

  /** Passes on the changed parameters, and leaves the given ones as they are. */
  public void streamSum(FloatArray parameters, HelperWorkers.ParameterSink changed) {
    apply(parameters, 1, changed);
  }

  /** The Euclidean length. */
  public double norm() {
    double squares = 0;
    for (int position = 0; position < bytes.length; position += GROUP_BYTES) {
      int levels = 0;
      for (int i = position + Float.BYTES; i < position + GROUP_BYTES; i++) {
        levels += low(bytes[i]) * low(bytes[i]) + high(bytes[i]) * high(bytes[i]);
      }
      double step = stepAt(position);
      squares += step * step * levels;
    }
    return Math.sqrt(squares);
  }

  private void apply(FloatArray parameters, int sign, HelperWorkers.ParameterSink changed) {
    float[] block = new float[BLOCK];
    for (int first = 0; first < parameters.length(); first += BLOCK) {
      int count = Math.min(BLOCK, parameters.length() - first);
      parameters.get(first, block, count);
      for (int at = 0; at < count; at += GROUP) {
        addGroup(bytesFor(first + at), sign, block, at);
      }
      changed.accept(first, block, count);
    }
  }

  private void writeGroup(int position, float[] values, int from) {
    // The bits of positive floats have their order, with NaN last, and are faster to compare.
    int largest = 0;
    for (int i = from; i < from + GROUP; i++) {
      largest = Math.max(largest, Float.floatToRawIntBits(values[i]) & Integer.MAX_VALUE);
    }
    float step = Float.intBitsToFloat(largest) / LEVELS;
    float perStep = step >= Float.MIN_NORMAL ? 1 / step : 0;
    ByteBuffer.wrap(bytes).putFloat(position, step);
    for (int i = 0; i < GROUP / 2; i++) {
      int low = (int) (values[from + 2 * i] * perStep + (LEVELS + 0.5f));
      int high = (int) (values[from + 2 * i + 1] * perStep + (LEVELS + 0.5f));
      bytes[position + Float.BYTES + i] = (byte) (low | (high << 4));
    }
  }

  private void addGroup(int position, int sign, float[] values, int from) {
    float step = sign * stepAt(position);
    for (int i = 0; i < GROUP / 2; i++) {
      byte pair = bytes[position + Float.BYTES + i];
      values[from + 2 * i] += step * low(pair);
      values[from + 2 * i + 1] += step * high(pair);
    }
  }

  private float stepAt(int position) {
    return ByteBuffer.wrap(bytes).getFloat(position);
  }

  private static int low(byte pair) {
    return (pair & 0xF) - LEVELS;
  }

  private static int high(byte pair) {
    return ((pair >> 4) & 0xF) - LEVELS;
  }
}
