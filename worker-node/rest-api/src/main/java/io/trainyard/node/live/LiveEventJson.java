package io.trainyard.node.live;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunResult;
import io.trainyard.store.log.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Converts the data of stream events to JSON on one line without control characters. */
final class LiveEventJson {
  static final String METRIC = "metric";
  static final String STATE = "state";
  static final String RESULT = "result";
  static final String GAP = "gap";
  static final String RESET = "reset";

  /** JSON escapes control characters below 0x20, but not these. */
  private static final Pattern TERMINAL_CONTROL = Pattern.compile("[\\x7f-\\x9f]");

  private LiveEventJson() {}

  record Gap(String reason, String topic, int partition, long from, long to) {}

  record Result(String runId, @JsonUnwrapped RunResult result) {}

  static String of(Object value) {
    return TERMINAL_CONTROL
        .matcher(Json.text(value))
        .replaceAll(control -> "\\\\u%04x".formatted((int) control.group().charAt(0)));
  }

  static String reason(String why) {
    return of(Map.of("reason", why));
  }

  static String gap(Partition partition, long from, long to) {
    String reason =
        "The log no longer keeps %d records of %s"
            .formatted(to - from, partition.topic().topicName());
    return of(new Gap(reason, partition.topic().topicName(), partition.number(), from, to));
  }

  static String changesGap(long from, long to) {
    String reason = "This node no longer keeps the state changes of that time";
    Partition journal = StreamSources.partition(StreamSources.JOURNAL);
    return of(new Gap(reason, journal.topic().topicName(), journal.number(), from, to));
  }

  /**
   * Returns the stream events of a state change: the state, then the result if there is one. As
   * these can be two events, journal offsets count double in a cursor.
   */
  static List<LiveEvent> of(RunStateChange change) {
    long after = 2 * change.offset() + 2;
    RunStateChange.Body state = change.state();
    boolean ends = state.state().isTerminal();
    List<LiveEvent> events = new ArrayList<>();
    RunResult result = change.result();
    long next = result == null ? after : after - 1;
    events.add(event(next, change, STATE, () -> of(state), ends));
    if (result != null) {
      Result body = new Result(state.runId(), result.withEstimate());
      events.add(event(after, change, RESULT, () -> of(body), ends));
    }
    return events;
  }

  private static LiveEvent event(
      long next, RunStateChange change, String name, Supplier<String> json, boolean ends) {
    long at = change.at().toEpochMilli();
    String runId = change.state().runId();
    return new LiveEvent(StreamSources.JOURNAL, next, runId, at, name, json, ends, () -> true);
  }
}
