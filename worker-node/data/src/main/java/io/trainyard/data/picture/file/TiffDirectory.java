package io.trainyard.data.picture.file;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The first directory of a TIFF file, or of EXIF data, which have the same format. */
final class TiffDirectory {
  private static final int ENTRY_BYTES = 12;
  private static final int SHORT = 3;
  private static final int LONG = 4;

  private final ByteBuffer file;
  private final int start;
  private final int entries;

  /** Throws an IndexOutOfBoundsException if the data ends before the directory. */
  TiffDirectory(ByteBuffer data) {
    this.file = data.duplicate();
    file.order(file.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    this.start = file.getInt(Integer.BYTES);
    this.entries = file.getShort(start) & 0xFFFF;
  }

  /** Returns a whole number, or the first one of several; the default if the tag is missing. */
  long value(int tag, long byDefault) {
    for (int i = 0; i < entries; i++) {
      int entry = start + Short.BYTES + i * ENTRY_BYTES;
      if ((file.getShort(entry) & 0xFFFF) == tag) {
        return firstNumber(entry, byDefault);
      }
    }
    return byDefault;
  }

  private long firstNumber(int entry, long byDefault) {
    int type = file.getShort(entry + 2);
    long count = Integer.toUnsignedLong(file.getInt(entry + 4));
    if (type != SHORT && type != LONG) {
      return byDefault;
    }
    int bytes = type == SHORT ? Short.BYTES : Integer.BYTES;
    // Up to four bytes stand in the entry itself.
    int at = count * bytes <= Integer.BYTES ? entry + 8 : file.getInt(entry + 8);
    return type == SHORT ? file.getShort(at) & 0xFFFF : Integer.toUnsignedLong(file.getInt(at));
  }
}
