package io.trainyard.store.blob;

import io.trainyard.system.file.Digests;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** The id and the size of a blob's content. */
record ContentHash(String id, long bytes) {
  static ContentHash of(BlobContent content) {
    long[] bytes = new long[1];
    OutputStream counter =
        new OutputStream() {
          @Override
          public void write(int value) {
            bytes[0]++;
          }

          @Override
          public void write(byte[] from, int offset, int length) {
            bytes[0] += length;
          }
        };
    MessageDigest digest = Digests.sha256();
    try (OutputStream hashed = new BufferedOutputStream(new DigestOutputStream(counter, digest))) {
      content.writeTo(hashed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new ContentHash(HexFormat.of().formatHex(digest.digest()), bytes[0]);
  }
}
