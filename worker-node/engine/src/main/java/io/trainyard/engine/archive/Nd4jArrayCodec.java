package io.trainyard.engine.archive;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Encodes a row of floats in ND4J's format: a buffer of shape information, then a buffer of values,
 * each preceded by its mode, length and type. Numbers are big-endian. Works without ND4J, and reads
 * no more than the expected length.
 */
public final class Nd4jArrayCodec {
  private static final String MODE = "MIXED_DATA_TYPES";

  /** ND4J's flags for a float array. */
  private static final long FLOAT_FLAGS = 8192;

  private static final int RANK = 2;
  private static final int SHAPE_LENGTH = 2 * RANK + 4;
  private static final int BLOCK = 1 << 14;

  private Nd4jArrayCodec() {}

  public static void write(FloatArray values, OutputStream to) throws IOException {
    DataOutputStream out = new DataOutputStream(to);
    out.writeUTF(MODE);
    out.writeLong(SHAPE_LENGTH);
    out.writeUTF("LONG");
    for (long entry : shapeInformation(values.length())) {
      out.writeLong(entry);
    }
    out.writeUTF(MODE);
    out.writeLong(values.length());
    out.writeUTF("FLOAT");
    float[] floats = new float[BLOCK];
    ByteBuffer block = ByteBuffer.allocate(BLOCK * Float.BYTES);
    for (int first = 0; first < values.length(); first += BLOCK) {
      int length = Math.min(BLOCK, values.length() - first);
      values.get(first, floats, length);
      block.clear().asFloatBuffer().put(floats, 0, length);
      out.write(block.array(), 0, length * Float.BYTES);
    }
    out.flush();
  }

  /** Returns the number of bytes that {@link #write} produces for this many values. */
  public static long encodedLength(long values) {
    long head = 2L + MODE.length() + 8 + 2 + "LONG".length() + 8L * SHAPE_LENGTH;
    return head + 2 + MODE.length() + 8 + 2 + "FLOAT".length() + values * Float.BYTES;
  }

  /**
   * Reads an array written by {@link #write}.
   *
   * @param entry the entry's name, for error messages
   * @param expected the number of values that the array must have
   * @throws InvalidArchiveException if it has another length or type, or a NaN or infinite number
   * @throws java.io.EOFException if it ends too soon
   */
  public static FloatArray read(String entry, InputStream from, int expected) throws IOException {
    FloatArray values = FloatArray.allocate(expected);
    try {
      readInto(values, entry, from);
      return values;
    } catch (IOException | RuntimeException e) {
      values.release();
      throw e;
    }
  }

  /** Reads like {@link #read} into an existing array, whose values are undefined after an error. */
  public static void readInto(FloatArray values, String entry, InputStream from)
      throws IOException {
    read(entry, from, values.length(), values::put);
  }

  /** Validates an array like {@link #read}, but holds only one block of it in memory. */
  public static void check(String entry, InputStream from, int expected) throws IOException {
    read(entry, from, expected, (first, values, length) -> {});
  }

  @FunctionalInterface
  private interface BlockReceiver {
    void accept(int first, float[] values, int length);
  }

  private static void read(String entry, InputStream from, int expected, BlockReceiver receiver)
      throws IOException {
    DataInputStream in = begin(entry, from, expected);
    float[] floats = new float[BLOCK];
    ByteBuffer block = ByteBuffer.allocate(BLOCK * Float.BYTES);
    for (int first = 0; first < expected; first += BLOCK) {
      int length = Math.min(BLOCK, expected - first);
      in.readFully(block.array(), 0, length * Float.BYTES);
      block.clear().asFloatBuffer().get(floats, 0, length);
      checkFinite(entry, floats, length);
      receiver.accept(first, floats, length);
    }
    if (in.read() >= 0) {
      throw new InvalidArchiveException("has extra bytes after the values of " + entry);
    }
  }

  /** Reads and checks everything before the first value. */
  private static DataInputStream begin(String entry, InputStream from, int expected)
      throws IOException {
    DataInputStream in = new DataInputStream(from);
    expect(entry, "shape", in, SHAPE_LENGTH, "LONG");
    long[] wanted = shapeInformation(expected);
    long[] shape = new long[SHAPE_LENGTH];
    for (int i = 0; i < shape.length; i++) {
      shape[i] = in.readLong();
    }
    for (int i = 0; i <= RANK; i++) {
      if (shape[i] != wanted[i]) {
        throw new InvalidArchiveException(
            "has " + entry + " with another shape than its network's 1x" + expected);
      }
    }
    expect(entry, "number or type of values", in, expected, "FLOAT");
    return in;
  }

  private static void expect(
      String entry, String what, DataInputStream in, long length, String type) throws IOException {
    in.readUTF(); // This skips ND4J's allocation mode, which varies.
    long actual = in.readLong();
    String actualType = in.readUTF();
    if (actual != length || !actualType.equals(type)) {
      throw new InvalidArchiveException(
          "has " + entry + " with a " + what + " that does not fit the network");
    }
  }

  private static long[] shapeInformation(long length) {
    return new long[] {RANK, 1, length, 1, 1, FLOAT_FLAGS, 1, 'c'};
  }

  public static void checkFinite(String entry, FloatArray values) throws InvalidArchiveException {
    if (!values.isFinite()) {
      throw notFinite(entry);
    }
  }

  private static void checkFinite(String entry, float[] values, int length)
      throws InvalidArchiveException {
    for (int i = 0; i < length; i++) {
      if (!Float.isFinite(values[i])) {
        throw notFinite(entry);
      }
    }
  }

  private static InvalidArchiveException notFinite(String entry) {
    return new InvalidArchiveException("has a NaN or infinite number in " + entry);
  }
}
