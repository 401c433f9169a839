package io.trainyard.data.array;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/**
 * The type of the values of a NumPy array.
 *
 * @param bytes of one value; 0 for the kinds that are not read
 */
record NpyType(Kind kind, int bytes, ByteOrder order) {
  private static final Pattern NUMBER = Pattern.compile("[<>|=](b1|[iu][1248]|f[248])");
  private static final Pattern TEXT = Pattern.compile("[<>|=][US][1-9]\\d{0,3}");

  enum Kind {
    BOOLEAN,
    SIGNED,
    UNSIGNED,
    FLOAT,
    UTF_32,
    UTF_8,
    /** NumPy stores arrays of Python objects as pickles. */
    OBJECT,
    /** Records, dates and complex numbers. */
    OTHER
  }

  /** Reads a descriptor such as {@code <f4}. */
  static NpyType of(String descriptor) {
    ByteOrder order = descriptor.startsWith(">") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    if (!NUMBER.matcher(descriptor).matches() && !TEXT.matcher(descriptor).matches()) {
      return new NpyType(descriptor.startsWith("|O") ? Kind.OBJECT : Kind.OTHER, 0, order);
    }
    int size = Integer.parseInt(descriptor.substring(2));
    return switch (descriptor.charAt(1)) {
      case 'b' -> new NpyType(Kind.BOOLEAN, size, order);
      case 'i' -> new NpyType(Kind.SIGNED, size, order);
      case 'u' -> new NpyType(Kind.UNSIGNED, size, order);
      case 'f' -> new NpyType(Kind.FLOAT, size, order);
      case 'U' -> new NpyType(Kind.UTF_32, size * Integer.BYTES, order);
      default -> new NpyType(Kind.UTF_8, size, order);
    };
  }

  boolean isText() {
    return kind == Kind.UTF_32 || kind == Kind.UTF_8;
  }

  boolean isNumber() {
    return bytes > 0 && !isText();
  }

  /** Takes the next value from a buffer that has the order of this type. */
  double number(ByteBuffer values) {
    if (kind == Kind.FLOAT) {
      return switch (bytes) {
        case Short.BYTES -> Float.float16ToFloat(values.getShort());
        case Float.BYTES -> values.getFloat();
        default -> values.getDouble();
      };
    }
    long signed =
        switch (bytes) {
          case Byte.BYTES -> values.get();
          case Short.BYTES -> values.getShort();
          case Integer.BYTES -> values.getInt();
          default -> values.getLong();
        };
    return signed < 0 && kind != Kind.SIGNED ? signed + Math.scalb(1.0, Byte.SIZE * bytes) : signed;
  }

  /** Takes the next text, without the zeros that fill it up. */
  String text(ByteBuffer values) {
    byte[] cell = new byte[bytes];
    values.get(cell);
    String wide = order == ByteOrder.BIG_ENDIAN ? "UTF-32BE" : "UTF-32LE";
    Charset charset = kind == Kind.UTF_8 ? StandardCharsets.UTF_8 : Charset.forName(wide);
    return StringUtils.stripEnd(new String(cell, charset), "\0");
  }
}
