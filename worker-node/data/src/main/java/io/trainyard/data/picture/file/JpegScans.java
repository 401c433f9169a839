package io.trainyard.data.picture.file;

import java.util.Iterator;

/**
 * Finds out how the pixels of a JPEG are stored. If they are spread over several scans, as in
 * progressive files, the decoder keeps all of them in native memory and passes over them for each
 * scan.
 */
final class JpegScans {
  /** Ordinary files have about ten scans. */
  private static final int MAX_SCANS = 200;

  /** Where the data of a frame header states the number of colours. */
  private static final int COLOURS_AT = 5;

  private JpegScans() {}

  /** Rejects files that would occupy the decoder for very long. */
  static void check(byte[] file) throws UnreadablePictureException {
    long scans =
        JpegSegment.in(file)
            .filter(segment -> segment.marker() == JpegSegment.START_OF_SCAN)
            .count();
    if (scans > MAX_SCANS) {
      throw new UnreadablePictureException(
          "is a JPEG with more than " + MAX_SCANS + " scans: export it again");
    }
  }

  static boolean areSeveral(byte[] file) {
    int colours = 0;
    for (Iterator<JpegSegment> all = JpegSegment.in(file).iterator(); all.hasNext(); ) {
      JpegSegment segment = all.next();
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
