package io.trainyard.desktop.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.telemetry.LogLine;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Shows an event that only a newer cluster knows in the log of its run. */
final class UnknownEvents {
  private UnknownEvents() {}

  static LogLine asLine(StreamEvent.Unknown event, String runId, Instant at) {
    JsonNode fields = event.fields().orElse(MissingNode.getInstance());
    return new LogLine(
        event.name(),
        runId,
        null,
        fields.path("sequence").asLong(),
        "INFO",
        event.name(),
        event.text(),
        timeOf(fields).orElse(at));
  }

  /** With its own time, a repeated event is recognised. */
  private static Optional<Instant> timeOf(JsonNode fields) {
    try {
      return Optional.of(Instant.parse(fields.path("at").asText()));
    } catch (DateTimeParseException none) {
      return Optional.empty();
    }
  }
}
