package io.trainyard.data.picture.file;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A part of a JPEG file: the second byte of its marker, and where its data starts and ends. */
record JpegSegment(int marker, int start, int end) {
  static final int START_OF_SCAN = 0xDA;
  private static final int MARKER = 0xFF;
  private static final int LENGTH_BYTES = 2;

  /** Returns the segments up to the first pixels, or up to one that is damaged. */
  static List<JpegSegment> in(byte[] file) {
    ByteBuffer bytes = ByteBuffer.wrap(file);
    List<JpegSegment> segments = new ArrayList<>();
    int at = 2;
    while (at + 2 + LENGTH_BYTES <= file.length && (file[at] & 0xFF) == MARKER) {
      int marker = file[at + 1] & 0xFF;
      if (marker == MARKER) {
        at++; // a fill byte
        continue;
      }
      int start = at + 2 + LENGTH_BYTES;
      int end = Math.min(file.length, at + 2 + (bytes.getShort(at + 2) & 0xFFFF));
      if (end < start) {
        break;
      }
      segments.add(new JpegSegment(marker, start, end));
      if (marker == START_OF_SCAN) {
        break;
      }
      at = end;
    }
    return segments;
  }
}
