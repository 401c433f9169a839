package io.trainyard.node.http.stream;

import io.trainyard.node.service.ServerSentEvent;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats server-sent events. The content of an event cannot start another line or event. */
final class SseFormat {
  static final String HEARTBEAT = ": heartbeat\n\n";

  private SseFormat() {}

  static String event(ServerSentEvent event) {
    StringBuilder text = new StringBuilder(event.json().length() + 64);
    text.append("id: ").append(oneLine(event.id())).append('\n');
    if (event.name() != null) {
      text.append("event: ").append(oneLine(event.name())).append('\n');
    }
    return text.append("data: ").append(oneLine(event.json())).append("\n\n").toString();
  }

  /** The event has no id, so that a reconnecting client resumes after the last one it received. */
  static String gap(long missed) {
    return "event: gap\ndata: {\"missed\":" + missed + "}\n\n";
  }

  static String end(@Nullable String run, String json) {
    return event(new ServerSentEvent(endId(run), "end", json));
  }

  /**
   * Returns the id of the event that ends the stream of a run. It has the form of all event ids, so
   * a stream of another run answers it with a reset.
   */
  static String endId(@Nullable String run) {
    return "1-%08x-end".formatted(Objects.hashCode(run));
  }

  static String retry(Duration pause) {
    return "retry: " + pause.toMillis() + "\n\n";
  }

  /** Replaces line breaks with spaces. JSON needs none outside strings and escapes those inside. */
  private static String oneLine(String text) {
    // String.replace scans quickly and copies only if it finds the character.
    return text.replace('\n', ' ').replace('\r', ' ').replace('\0', ' ');
  }
}
