package io.trainyard.contract.download;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads how long a busy server asks its clients to wait. */
final class RetryHeaders {
  /** A header such as {@code "resolvers";r=0;t=55}: no request is left for the next 55 s. */
  private static final Pattern USED_UP = Pattern.compile(";\\s*r=0\\s*(;|$)");

  private static final Pattern RESET = Pattern.compile(";\\s*t=(\\d{1,9})\\b");

  private RetryHeaders() {}

  /** The longest wait that Retry-After or RateLimit names; zero without a readable one. */
  static Duration waitOf(HttpHeaders headers, Instant now) {
    // The server's own time does not depend on whether this computer's clock is right.
    Instant sent = headers.firstValue("Date").flatMap(RetryHeaders::date).orElse(now);
    Stream<Duration> asked =
        headers.allValues("Retry-After").stream().flatMap(text -> retryAfter(text, sent).stream());
    return Stream.concat(asked, resets(headers))
        .filter(wait -> !wait.isNegative())
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  private static Optional<Duration> retryAfter(String text, Instant sent) {
    return text.matches("\\d{1,9}")
        ? Optional.of(Duration.ofSeconds(Long.parseLong(text)))
        : date(text).map(due -> Duration.between(sent, due));
  }

  private static Stream<Duration> resets(HttpHeaders headers) {
    return headers.allValues("RateLimit").stream()
        .flatMap(limits -> Stream.of(limits.split(",")))
        .filter(limit -> USED_UP.matcher(limit).find())
        .flatMap(limit -> RESET.matcher(limit).results())
        .map(reset -> Duration.ofSeconds(Long.parseLong(reset.group(1))));
  }

  private static Optional<Instant> date(String text) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeParseException e) {
      // The usual pauses apply then.
      return Optional.empty();
    }
  }
}
