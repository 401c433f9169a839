package io.trainyard.data.picture.file;

import java.util.List;

/**
 * Finds out how the pixels of a JPEG are stored. If they are spread over several scans, as in
 * progressive files, the decoder keeps all of them in native memory and passes over them for each
 * scan.
 */
final class JpegScans {
  /** Ordinary files have about ten. Those of embedded previews count, too. */
  private static final int MAX_SCANS = 200;

  private static final int MARKER = 0xFF;

  /** Where the data of a frame header states the number of colours. */
  private static final int COLOURS_AT = 5;

  private JpegScans() {}

  /** Rejects files that would occupy the decoder for very long. */
  static void check(byte[] file) throws UnreadablePictureException {
    int scans = 0;
    for (int i = 1; i < file.length; i++) {
      if ((file[i] & 0xFF) == JpegSegment.START_OF_SCAN && (file[i - 1] & 0xFF) == MARKER) {
        scans++;
      }
    }
    if (scans > MAX_SCANS) {
      throw new UnreadablePictureException(
          "is a JPEG with more than " + MAX_SCANS + " scans: export it again");
    }
  }

  /** Whether the pixels are spread over several scans. */
  static boolean areSeveral(byte[] file) {
    List<JpegSegment> segments = JpegSegment.in(file);
    int colours = 0;
    for (JpegSegment segment : segments) {
      if (isFrameHeader(segment.marker()) && segment.start() + COLOURS_AT < file.length) {
        colours = file[segment.start() + COLOURS_AT];
        if ((segment.marker() & 3) == 2) {
          return true; // progressive
        }
      }
      if (segment.marker() == JpegSegment.START_OF_SCAN && segment.start() < file.length) {
        return file[segment.start()] < colours;
      }
    }
    return false;
  }

  private static boolean isFrameHeader(int marker) {
    return marker == 0xC0 || (marker > 0xC0 && marker <= 0xCF && marker % 4 != 0);
  }
}
