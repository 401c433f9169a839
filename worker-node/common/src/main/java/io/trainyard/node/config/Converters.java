package io.trainyard.node.config;

import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/** Converts texts to settings. The error for an invalid text says what is allowed. */
final class Converters {
  private Converters() {}

  /** A port to listen on; 0 means any free port. */
  public static final class Port implements Converter<Integer> {
    @Override
    public Integer convert(String text) {
      return (int) wholeNumber(text, 0, 65_535);
    }
  }

  public static final class PositiveCount implements Converter<Integer> {
    @Override
    public Integer convert(String text) {
      return (int) wholeNumber(text, 1, 1_000_000);
    }
  }

  /** Accepts from 10 minutes, which outlast the restart of a service, to a week. */
  public static final class RetentionMinutes implements Converter<Integer> {
    @Override
    public Integer convert(String text) {
      return (int) wholeNumber(text, 10, 7 * 24 * 60);
    }
  }

  public static final class PositiveByteCount implements Converter<Long> {
    @Override
    public Long convert(String text) {
      return wholeNumber(text, 1, Long.MAX_VALUE);
    }
  }

  public static final class ByteCount implements Converter<Long> {
    @Override
    public Long convert(String text) {
      return wholeNumber(text, 0, Long.MAX_VALUE);
    }
  }

  public static final class Address implements Converter<HostPort> {
    @Override
    public HostPort convert(String text) {
      return HostPort.parse(text.strip());
    }
  }

  public static final class FolderPath implements Converter<Path> {
    @Override
    public @Nullable Path convert(String text) {
      if (text.isBlank()) {
        return null;
      }
      try {
        return Path.of(text).toAbsolutePath().normalize();
      } catch (InvalidPathException e) {
        throw new IllegalArgumentException("it is not a valid path", e);
      }
    }
  }

  public static final class ClientProperties implements Converter<KafkaClientProperties> {
    @Override
    public @Nullable KafkaClientProperties convert(String text) {
      Path file = new FolderPath().convert(text);
      return file == null ? null : KafkaClientProperties.read(file);
    }
  }

  public static final class Url implements Converter<URI> {
    private static final Set<String> SCHEMES = Set.of("http", "https");

    @Override
    public URI convert(String text) {
      return uri(text, SCHEMES, "http://127.0.0.1:5000");
    }
  }

  /** The URL of a folder. Adds a final slash if it is missing. */
  public static final class FolderUrl implements Converter<URI> {
    @Override
    public URI convert(String text) {
      String folder = text.strip().endsWith("/") ? text.strip() : text.strip() + "/";
      return uri(folder, Url.SCHEMES, "https://mirror.example/mnist/");
    }
  }

  public static final class RedisUri implements Converter<URI> {
    private static final Set<String> SCHEMES = Set.of("redis", "rediss");

    @Override
    public URI convert(String text) {
      return uri(text, SCHEMES, "redis://127.0.0.1:6379");
    }
  }

  /** The name of a node, which must be usable in Kafka client ids, file names and metric labels. */
  public static final class NodeName implements Converter<String> {
    @Override
    public String convert(String text) {
      if (!text.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
        throw new IllegalArgumentException(
            "it must have 1 to 63 letters, digits, dots, dashes or underscores");
      }
      return text;
    }
  }

  private static long wholeNumber(String text, long min, long max) {
    String wanted = "it must be a whole number from " + min + " to " + max;
    try {
      long number = Long.parseLong(text.strip());
      if (number < min || number > max) {
        throw new IllegalArgumentException(wanted);
      }
      return number;
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(wanted, e);
    }
  }

  private static URI uri(String text, Set<String> schemes, String example) {
    String wanted = "it must be an address such as " + example;
    URI uri;
    try {
      uri = URI.create(text.strip());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(wanted, e);
    }
    if (uri.getHost() == null
        || !schemes.contains(String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException(wanted);
    }
    return uri;
  }

  static <E extends Enum<E>> Converter<E> ofEnum(Class<E> type) {
    List<E> constants = List.of(type.getEnumConstants());
    String allowed =
        constants.stream()
            .map(constant -> constant.name().toLowerCase(Locale.ROOT))
            .collect(Collectors.joining(" or "));
    return text ->
        constants.stream()
            .filter(constant -> constant.name().equalsIgnoreCase(text.strip()))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("it must be " + allowed));
  }
}
