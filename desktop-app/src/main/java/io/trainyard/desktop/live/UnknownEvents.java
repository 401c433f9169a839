package io.trainyard.desktop.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.telemetry.LogLine;
import java.time.Instant;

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
        at);
  }
}
