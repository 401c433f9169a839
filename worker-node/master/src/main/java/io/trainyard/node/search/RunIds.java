package io.trainyard.node.search;

import io.trainyard.store.blob.Checksums;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Creates the ids of runs and searches. Thread-safe. */
public final class RunIds {
  private static final int ID_BYTES = 8;
  private static final SecureRandom RANDOM = new SecureRandom();

  private RunIds() {}

  public static String random() {
    byte[] bytes = new byte[ID_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** The same key leads to the same id on every master. */
  public static String ofKey(String key) {
    return Checksums.sha256OfText(key).substring(0, 2 * ID_BYTES);
  }

  public static String hash(byte[] bytes) {
    return Checksums.sha256(ByteBuffer.wrap(bytes));
  }
}
