package io.trainyard.node.script.ranks;

import static io.trainyard.node.script.ranks.BrokenExchangeException.require;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins the parts of all ranks, value by value. It takes them in the order of their ranks, so the
 * result does not depend on which has arrived first.
 */
record Reduction(Operation operation, Kind kind) {
  /** In the order of their codes, which begin at 1. */
  enum Operation {
    SUM,
    PRODUCT,
    MIN,
    MAX,
    AND,
    OR,
    XOR
  }

  /** In the order of their codes, which begin at 0. */
  enum Kind {
    FLOAT32(4),
    FLOAT64(8),
    FLOAT16(2),
    BFLOAT16(2),
    INT8(1),
    UINT8(1),
    INT16(2),
    INT32(4),
    INT64(8);

    private final int bytes;

    Kind(int bytes) {
      this.bytes = bytes;
    }

    private boolean isFloat() {
      return compareTo(BFLOAT16) <= 0;
    }
  }

  /** Returns null for the operation 0, which gathers. */
  static @Nullable Reduction of(int operation, int kind) {
    require(operation >= 0 && operation <= Operation.values().length, "its operation is unknown");
    require(kind >= 0 && kind < Kind.values().length, "its type is unknown");
    return operation == 0
        ? null
        : new Reduction(Operation.values()[operation - 1], Kind.values()[kind]);
  }

  byte[] apply(List<byte[]> parts) {
    int size = parts.getFirst().length;
    require(
        size % kind.bytes == 0 && parts.stream().allMatch(part -> part.length == size),
        "its size is wrong");
    List<ByteBuffer> sources = parts.stream().map(Reduction::view).toList();
    byte[] bytes = new byte[size];
    ByteBuffer result = view(bytes);
    if (operation == Operation.SUM && kind == Kind.FLOAT32) {
      result.asFloatBuffer().put(sum(sources, size / Float.BYTES));
    } else {
      while (result.hasRemaining()) {
        if (kind.isFloat()) {
          put(result, nextFloat(sources));
        } else {
          put(result, nextInteger(sources));
        }
      }
    }
    return bytes;
  }

  /** Nearly all traffic is of this kind. */
  private static float[] sum(List<ByteBuffer> sources, int count) {
    float[] sum = new float[count];
    float[] part = new float[count];
    for (ByteBuffer source : sources) {
      source.asFloatBuffer().get(part);
      for (int i = 0; i < count; i++) {
        sum[i] += part[i];
      }
    }
    return sum;
  }

  private double nextFloat(List<ByteBuffer> sources) {
    double result = readFloat(sources.getFirst());
    for (int i = 1; i < sources.size(); i++) {
      double value = readFloat(sources.get(i));
      result =
          switch (operation) {
            case SUM -> result + value;
            case PRODUCT -> result * value;
            case MIN -> Math.min(result, value);
            case MAX -> Math.max(result, value);
            case AND, OR, XOR ->
                throw new BrokenExchangeException("Bitwise reductions need integers.");
          };
    }
    return result;
  }

  private long nextInteger(List<ByteBuffer> sources) {
    long result = readInteger(sources.getFirst());
    for (int i = 1; i < sources.size(); i++) {
      long value = readInteger(sources.get(i));
      result =
          switch (operation) {
            case SUM -> result + value;
            case PRODUCT -> result * value;
            case MIN -> Math.min(result, value);
            case MAX -> Math.max(result, value);
            case AND -> result & value;
            case OR -> result | value;
            case XOR -> result ^ value;
          };
    }
    return result;
  }

  private double readFloat(ByteBuffer source) {
    return switch (kind) {
      case FLOAT16 -> Float.float16ToFloat(source.getShort());
      case BFLOAT16 -> Float.intBitsToFloat(source.getShort() << 16);
      case FLOAT32 -> source.getFloat();
      default -> source.getDouble();
    };
  }

  private long readInteger(ByteBuffer source) {
    return switch (kind) {
      case INT8 -> source.get();
      case UINT8 -> Byte.toUnsignedInt(source.get());
      case INT16 -> source.getShort();
      case INT32 -> source.getInt();
      default -> source.getLong();
    };
  }

  private void put(ByteBuffer result, double value) {
    switch (kind) {
      case FLOAT16 -> result.putShort(Float.floatToFloat16((float) value));
      case BFLOAT16 -> result.putShort(bfloat16((float) value));
      case FLOAT32 -> result.putFloat((float) value);
      default -> result.putDouble(value);
    }
  }

  private void put(ByteBuffer result, long value) {
    switch (kind) {
      case INT8, UINT8 -> result.put((byte) value);
      case INT16 -> result.putShort((short) value);
      case INT32 -> result.putInt((int) value);
      default -> result.putLong(value);
    }
  }

  /** Rounds to the nearest, and a tie to the even one. */
  private static short bfloat16(float value) {
    int bits = Float.floatToIntBits(value);
    return (short) ((bits + 0x7FFF + ((bits >>> 16) & 1)) >>> 16);
  }

  private static ByteBuffer view(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
