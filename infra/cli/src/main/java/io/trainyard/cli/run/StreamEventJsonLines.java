package io.trainyard.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Converts the events of a live stream to JSON objects with their kind in {@code event}. */
public final class StreamEventJsonLines {

  private StreamEventJsonLines() {}

  /** Returns empty for events that programs do not need. */
  public static Optional<ObjectNode> of(StreamEvent event) {
    if (event instanceof StreamEvent.Log log) {
      return Optional.of(named("log", log.line()));
    }
    if (event instanceof StreamEvent.Point point) {
      // The statistics of the layers would fill the screen; `show --json` has the newest ones.
      return Optional.of(named("metric", point.metric()).without("network"));
    }
    if (event instanceof StreamEvent.Change change) {
      return Optional.of(named("state", change.change()));
    }
    if (event instanceof StreamEvent.Result result) {
      return Optional.of(named("result", result.result()).put("runId", result.runId()));
    }
    if (event instanceof StreamEvent.Unknown unknown) {
      return Optional.of(bare(unknown.name()).put("data", unknown.data()));
    }
    if (event instanceof StreamEvent.Gap) {
      return Optional.of(bare("gap"));
    }
    if (event instanceof StreamEvent.Reset) {
      return Optional.of(bare("reset"));
    }
    if (event instanceof StreamEvent.Disconnected broken) {
      return Optional.of(bare("disconnected").put("why", Words.safe(broken.why())));
    }
    return Optional.empty();
  }

  /** An object of this kind with the fields of the value. */
  public static ObjectNode named(String kind, Object value) {
    try {
      JsonNode tree = Json.tree(Json.bytes(value));
      ObjectNode object = bare(kind);
      tree.properties().forEach(field -> object.set(field.getKey(), field.getValue()));
      return object;
    } catch (IOException e) {
      throw new UncheckedIOException("generated JSON cannot be parsed", e);
    }
  }

  public static ObjectNode bare(String kind) {
    return JsonNodeFactory.instance.objectNode().put("event", kind);
  }
}
