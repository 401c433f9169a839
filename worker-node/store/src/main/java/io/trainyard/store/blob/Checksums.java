package io.trainyard.store.blob;

import io.trainyard.system.file.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** Hashes and checksums of byte buffers. No method moves a buffer's position. */
public final class Checksums {
  private Checksums() {}

  /** The SHA-256 in hex, which is the id of a blob with these bytes. */
  public static String sha256(ByteBuffer bytes) {
    MessageDigest digest = Digests.sha256();
    digest.update(bytes.duplicate());
    return HexFormat.of().formatHex(digest.digest());
  }

  public static String sha256OfText(String text) {
    return sha256(StandardCharsets.UTF_8.encode(text));
  }

  public static int crc32c(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }

  /** The bytes as an array; not copied if the buffer's array holds exactly these bytes. */
  public static byte[] toArray(ByteBuffer bytes) {
    if (bytes.hasArray() && bytes.arrayOffset() == 0 && bytes.position() == 0) {
      byte[] own = bytes.array();
      if (own.length == bytes.remaining()) {
        return own;
      }
    }
    byte[] copy = new byte[bytes.remaining()];
    bytes.duplicate().get(copy);
    return copy;
  }
}
