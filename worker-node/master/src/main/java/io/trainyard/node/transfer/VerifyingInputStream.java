package io.trainyard.node.transfer;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Checks size and hash of an entry while it is read. Used by one thread. Not a FilterInputStream,
 * whose skip would bypass the hash.
 */
final class VerifyingInputStream extends InputStream {
  /** Never closed here: parsers close their input early, but the hash needs the rest. */
  private final InputStream in;

  private final ExportIndex.Entry expected;
  private final MessageDigest digest = Digests.sha256();
  private long count;

  VerifyingInputStream(InputStream in, ExportIndex.Entry expected) {
    this.in = in;
    this.expected = expected;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int read = in.read(into, offset, length);
    if (read > 0) {
      count += read;
      digest.update(into, offset, read);
    }
    if (count > expected.bytes()) {
      throw mismatch();
    }
    return read;
  }

  /** Reads the rest; throws if size or hash differ from the index. */
  void finish() throws IOException {
    transferTo(OutputStream.nullOutputStream());
    if (count != expected.bytes()
        || !HexFormat.of().formatHex(digest.digest()).equals(expected.sha256())) {
      throw mismatch();
    }
  }

  private InvalidExportException mismatch() {
    return new InvalidExportException(
        "has an entry that does not match its index: " + Words.printable(expected.name()));
  }
}
