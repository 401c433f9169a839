package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Something that has happened to a service or a computer, or that a person has done.
 *
 * @param code the name of a {@link Code}
 * @param subject the name of the service, node or computer, or of what the person acted on
 * @param until null while the alert lasts; equal to {@code since} for an event without a duration
 * @param sentence in English, with the time of the master's zone
 * @param person who did it, perhaps {@link Person#HOST}; null for services and computers
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ClusterEvent(
    String code,
    String subject,
    Instant since,
    @Nullable Instant until,
    String sentence,
    @Nullable String person) {

  /** The events of this version. */
  public enum Code {
    SERVICE_ENDED,
    SERVICE_SILENT,
    COMPUTER_CONNECTED,
    COMPUTER_LOST,
    COMPUTER_LEFT,
    DISK_LOW,
    MEMORY_HIGH,
    RUN_DELETED,
    RUN_CANCELLED,
    SEARCH_DELETED,
    SEARCH_CANCELLED,
    DATASET_DELETED,
    MODEL_DELETED,
    PERSON_INVITED,
    PERSON_CHANGED,
    PERSON_REMOVED,
    TOKEN_REVOKED,
    DELETION_REFUSED,
    CHANGE_REFUSED,
    STORAGE_REFUSED,
    REQUEST_REFUSED,
    PERSON_JOINED;

    public boolean isRefusal() {
      return Set.of(DELETION_REFUSED, CHANGE_REFUSED, STORAGE_REFUSED, REQUEST_REFUSED)
          .contains(this);
    }
  }

  /** Returns whether it is a problem that still lasts. */
  @JsonIgnore
  public boolean isAlert() {
    return until == null;
  }
}
