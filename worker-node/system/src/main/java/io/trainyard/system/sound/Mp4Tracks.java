package io.trainyard.system.sound;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads which kinds of tracks an MP4 file has. Blocking. */
final class Mp4Tracks {
  /** The boxes that lead to the kind of a track. */
  private static final List<String> PATH = List.of("moov", "trak", "mdia", "hdlr");

  /** No larger file is converted. */
  private static final long MAX_BYTES = 2048L << 20;

  private final DataInputStream in;
  private final Set<String> kinds = new HashSet<>();

  private Mp4Tracks(InputStream in) {
    this.in = new DataInputStream(in);
  }

  /** Returns false also if the file is damaged before the end of its list of tracks. */
  static boolean areOnlySound(InputStream in) throws IOException {
    Mp4Tracks tracks = new Mp4Tracks(in);
    try {
      tracks.readBoxes(MAX_BYTES, 0);
    } catch (EOFException e) {
      return false;
    }
    return tracks.kinds.contains("soun") && !tracks.kinds.contains("vide");
  }

  private void readBoxes(long bytes, int depth) throws IOException {
    long left = bytes;
    while (left >= 8) {
      long size = Integer.toUnsignedLong(in.readInt());
      boolean wanted = word().equals(PATH.get(depth));
      int head = size == 1 ? 16 : 8;
      size = size == 1 ? in.readLong() : size;
      if (size < head || size > left) {
        throw new EOFException("a box exceeds the one around it");
      }
      readContent(size - head, wanted, depth);
      if (wanted && depth == 0) {
        return;
      }
      left -= size;
    }
    in.skipNBytes(left);
  }

  private void readContent(long bytes, boolean wanted, int depth) throws IOException {
    if (wanted && depth + 1 < PATH.size()) {
      readBoxes(bytes, depth + 1);
    } else if (wanted && bytes >= 12) {
      in.skipNBytes(8);
      kinds.add(word());
      in.skipNBytes(bytes - 12);
    } else {
      in.skipNBytes(bytes);
    }
  }

  private String word() throws IOException {
    return new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
  }
}
