package io.trainyard.contract.codec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts values to and from Kafka records: JSON, with a header that marks the record as
 * Trainyard's and names the protocol version. Uses no Kafka types.
 */
public final class RecordCodec {
  /** The name of the record header. Its value is the protocol's major version in ASCII. */
  public static final String HEADER = "trainyard";

  /**
   * The version in the header of all new records. It rises with every release, so a node of an
   * older one stops taking runs at the first such record. Records of all earlier versions are read.
   */
  public static final int PROTOCOL = DataFormat.CURRENT;

  private static final Set<String> KNOWN_VERSIONS =
      IntStream.rangeClosed(1, PROTOCOL)
          .mapToObj(Integer::toString)
          .collect(Collectors.toUnmodifiableSet());

  private RecordCodec() {}

  public static byte[] headerValue() {
    return Integer.toString(PROTOCOL).getBytes(StandardCharsets.US_ASCII);
  }

  /** The result of decoding a record. */
  public sealed interface Decoded<T> {
    record Ours<T>(T value) implements Decoded<T> {}

    /** A record without the header, from another program. Readers count and skip it. */
    record Foreign<T>() implements Decoded<T> {}

    /** A Trainyard record that this version cannot read. */
    record Unreadable<T>(String why) implements Decoded<T> {}
  }

  /** Decodes a record's value, given the value of its {@link #HEADER} (null if it has none). */
  public static <T> Decoded<T> decode(
      byte @Nullable [] header, byte @Nullable [] value, Class<T> type) {
    if (header == null) {
      return new Decoded.Foreign<>();
    }
    String version = new String(header, StandardCharsets.US_ASCII);
    if (!KNOWN_VERSIONS.contains(version)) {
      return new Decoded.Unreadable<>("protocol " + version + ", this node uses " + PROTOCOL);
    }
    if (value == null) {
      return new Decoded.Unreadable<>("a Trainyard record without a value");
    }
    try {
      return new Decoded.Ours<>(Json.read(value, type));
    } catch (IOException e) {
      return new Decoded.Unreadable<>("an unknown kind of " + type.getSimpleName());
    }
  }
}
