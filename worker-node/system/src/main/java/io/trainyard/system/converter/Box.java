package io.trainyard.system.converter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A part of a HEIF file. Its content is a view of the file. */
record Box(String type, ByteBuffer content) {
  /** The bytes of version and flags, with which many boxes begin. */
  static final int FLAGS = 4;

  /** A photo of 200 megapixels has about a thousand boxes. */
  private static final int MAX_BOXES = 32_768;

  /** The boxes in this one, up to one that is damaged: phones append other data to their photos. */
  List<Box> children(int start) {
    List<Box> boxes = new ArrayList<>();
    for (int at = start; at + 8 <= content.limit() && boxes.size() < MAX_BOXES; ) {
      int size = content.getInt(at);
      int head = size == 1 ? 16 : 8;
      long length = size == 1 && at + head <= content.limit() ? content.getLong(at + 8) : size;
      if (length < head || length > content.limit() - at) {
        break;
      }
      boxes.add(new Box(text(at + 4, 4), content.slice(at + head, (int) length - head)));
      at += (int) length;
    }
    return boxes;
  }

  /** Throws NoSuchElementException if there is none. */
  Box child(int start, String wanted) {
    return children(start).stream().filter(box -> box.is(wanted)).findFirst().orElseThrow();
  }

  boolean is(String wanted) {
    return type.equals(wanted);
  }

  int version() {
    return content.get(0);
  }

  /** An unsigned number of 1, 2 or 4 bytes. */
  long number(int at, int bytes) {
    return bytes == 1
        ? content.get(at) & 0xFF
        : number(at, bytes - 1) << 8 | number(at + bytes - 1, 1);
  }

  String text(int at, int bytes) {
    return StandardCharsets.ISO_8859_1.decode(content.slice(at, bytes)).toString();
  }
}
