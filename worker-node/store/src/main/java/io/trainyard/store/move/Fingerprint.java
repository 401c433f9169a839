package io.trainyard.store.move;

import io.trainyard.system.file.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** A checksum of a collection of values, whatever their order. Not thread-safe. */
final class Fingerprint {
  private final MessageDigest digest = Digests.sha256();
  private long count;
  private long sum;

  /** Adds one value, given as its fields: bytes, or anything with a stable text. */
  void add(@Nullable Object... fields) {
    for (Object field : fields) {
      byte[] bytes =
          field instanceof byte[] given ? given : ("" + field).getBytes(StandardCharsets.UTF_8);
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
      digest.update(bytes);
    }
    sum += ByteBuffer.wrap(digest.digest()).getLong();
    count++;
  }

  @Override
  public String toString() {
    return count + " with the checksum " + Long.toHexString(sum);
  }
}
