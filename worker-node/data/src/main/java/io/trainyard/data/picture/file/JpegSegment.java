package io.trainyard.data.picture.file;

import java.util.Iterator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A part of a JPEG file: the second byte of its marker, and where its data starts and ends. */
record JpegSegment(int marker, int start, int end, boolean pixelsBegun) {
  static final int START_OF_SCAN = 0xDA;
  private static final int FIRST_WITH_DATA = 0xC0;
  private static final int FIRST_RESTART = 0xD0;
  private static final int END_OF_PICTURE = 0xD9;
  private static final int MARKER = 0xFF;
  private static final int HEAD_BYTES = 4;

  /** Where the data of a frame header states the number of colours. */
  private static final int COLOURS_AT = 5;

  /**
   * Returns the segments of the first picture, as the decoder finds them. Phones append previews,
   * gain maps and videos to it.
   */
  static Stream<JpegSegment> in(byte[] file) {
    return Stream.iterate(
        next(file, 2, false), Objects::nonNull, last -> next(file, last.end, last.pixelsBegun));
  }

  /** Skips pixels and stray bytes. An end marker that follows no pixels ends only tables. */
  private static @Nullable JpegSegment next(byte[] file, int from, boolean afterPixels) {
    for (int at = from; at + HEAD_BYTES <= file.length; at++) {
      int marker = (file[at] & 0xFF) == MARKER ? file[at + 1] & 0xFF : 0;
      if (marker == END_OF_PICTURE && afterPixels) {
        return null;
      }
      boolean bare = marker >= FIRST_RESTART && marker <= END_OF_PICTURE;
      if (marker >= FIRST_WITH_DATA && marker != MARKER && !bare) {
        int length = Math.max(2, (file[at + 2] & 0xFF) << 8 | (file[at + 3] & 0xFF));
        int end = Math.min(file.length, at + 2 + length);
        return new JpegSegment(
            marker, at + HEAD_BYTES, end, afterPixels || marker == START_OF_SCAN);
      }
    }
    return null;
  }

  /**
   * Returns whether the pixels are spread over several scans, as in progressive files. The decoder
   * then keeps all of them in native memory, and passes over them for each scan.
   */
  static boolean hasSeveralScans(byte[] file) {
    int colours = 0;
    for (Iterator<JpegSegment> all = in(file).iterator(); all.hasNext(); ) {
      JpegSegment segment = all.next();
      if (isFrameHeader(segment.marker()) && segment.start() + COLOURS_AT < file.length) {
        colours = file[segment.start() + COLOURS_AT];
        if ((segment.marker() & 3) == 2) {
          return true; // progressive
        }
      }
      if (segment.marker() == START_OF_SCAN && segment.start() < file.length) {
        return file[segment.start()] < colours;
      }
    }
    return false;
  }

  private static boolean isFrameHeader(int marker) {
    return marker == 0xC0 || (marker > 0xC0 && marker <= 0xCF && marker % 4 != 0);
  }
}
