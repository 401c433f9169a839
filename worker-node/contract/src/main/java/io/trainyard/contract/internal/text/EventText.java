package io.trainyard.contract.internal.text;

import io.trainyard.contract.cluster.ClusterEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** Words the events of a cluster, with the times of a zone. */
public record EventText(Sentences sentences, ZoneId zone) {
  private static final Set<String> PRODUCTS = Set.of("kafka", "cassandra", "redis");

  public String of(ClusterEvent event) {
    Instant until = event.until();
    boolean over = until != null && !until.equals(event.since());
    return sentences
        .find(
            "event." + event.code() + (over ? ".over" : ""),
            event.person() == null ? name(event.subject()) : event.subject(),
            DateTimeFormatter.ofPattern("HH:mm").withZone(zone).format(event.since()),
            until == null ? "" : length(Duration.between(event.since(), until)),
            Objects.toString(event.person(), ""))
        .orElse(event.sentence());
  }

  private static String name(String subject) {
    return PRODUCTS.contains(subject)
        ? subject.substring(0, 1).toUpperCase(Locale.ROOT) + subject.substring(1)
        : subject;
  }

  private static String length(Duration time) {
    long seconds = Math.max(1, Math.round(time.toMillis() / 1000.0));
    if (seconds < 120) {
      return seconds + " s";
    }
    return seconds < 7200
        ? Math.round(seconds / 60.0) + " min"
        : Math.round(seconds / 3600.0) + " h";
  }
}
