package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Something that has happened to a service or a computer.
 *
 * @param code the name of a {@link Code}. A newer master may send others; then use the sentence
 * @param subject the name of the service, node or computer
 * @param until null while the alert lasts; equal to {@code since} for an event without a duration
 * @param sentence in English, with the time of the master's zone
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ClusterEvent(
    String code, String subject, Instant since, @Nullable Instant until, String sentence) {
  /** The events of this version. */
  public enum Code {
    SERVICE_ENDED,
    SERVICE_SILENT,
    COMPUTER_CONNECTED,
    COMPUTER_LOST,
    COMPUTER_LEFT,
    DISK_LOW,
    MEMORY_HIGH
  }

  /** Returns whether it is a problem that still lasts. */
  @JsonIgnore
  public boolean isAlert() {
    return until == null;
  }
}
