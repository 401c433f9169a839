package io.trainyard.data.picture.file;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A part of a WebP file: its four-letter name, and where its data starts and ends. */
record WebpChunk(String name, int start, int end) {
  private static final int FILE_HEADER_BYTES = 12;
  private static final int MAX_CHUNKS = 100;

  /** Returns the first chunks of a file, up to one that is damaged. */
  static List<WebpChunk> in(byte[] file) {
    ByteBuffer bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
    List<WebpChunk> chunks = new ArrayList<>();
    int at = FILE_HEADER_BYTES;
    while (at + Long.BYTES <= file.length && chunks.size() < MAX_CHUNKS) {
      String name = new String(file, at, Integer.BYTES, StandardCharsets.ISO_8859_1);
      int start = at + Long.BYTES;
      long end = start + Integer.toUnsignedLong(bytes.getInt(at + Integer.BYTES));
      chunks.add(new WebpChunk(name, start, (int) Math.min(file.length, end)));
      // Chunks have an even length.
      at = (int) Math.min(file.length, end + (end & 1));
    }
    return chunks;
  }
}
