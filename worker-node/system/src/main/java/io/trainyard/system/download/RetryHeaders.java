package io.trainyard.system.download;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okhttp3.Headers;

/** Reads how long a busy server asks its clients to wait. */
final class RetryHeaders {
  /** A header such as {@code "resolvers";r=0;t=55}: no request is left for the next 55 s. */
  private static final Pattern USED_UP = Pattern.compile(";\\s*r=0\\s*(;|$)");

  private static final Pattern RESET = Pattern.compile(";\\s*t=(\\d{1,9})\\b");

  private RetryHeaders() {}

  /** The longest wait that Retry-After or RateLimit names; zero without a readable one. */
  static Duration waitOf(Headers headers, Instant now) {
    // The server's own time does not depend on whether this computer's clock is right.
    Instant sent = Optional.ofNullable(headers.getInstant("Date")).orElse(now);

    return Stream.concat(retryAfter(headers, sent).stream(), resets(headers))
        .filter(wait -> !wait.isNegative())
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  private static Optional<Duration> retryAfter(Headers headers, Instant sent) {
    String text = String.valueOf(headers.get("Retry-After"));
    return text.matches("\\d{1,9}")
        ? Optional.of(Duration.ofSeconds(Long.parseLong(text)))
        : Optional.ofNullable(headers.getInstant("Retry-After"))
            .map(due -> Duration.between(sent, due));
  }

  private static Stream<Duration> resets(Headers headers) {
    return headers.values("RateLimit").stream()
        .flatMap(limits -> Stream.of(limits.split(",")))
        .filter(limit -> USED_UP.matcher(limit).find())
        .flatMap(limit -> RESET.matcher(limit).results())
        .map(reset -> Duration.ofSeconds(Long.parseLong(reset.group(1))));
  }
}
