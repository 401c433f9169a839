package io.trainyard.store.kafka;

import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.utils.Utils;

/** The hash with which Kafka's clients choose the partition of a key. */
public final class KeyHash {
  private KeyHash() {}

  /** Returns a hash that is never negative. */
  public static int of(String key) {
    return Utils.toPositive(Utils.murmur2(key.getBytes(StandardCharsets.UTF_8)));
  }
}
