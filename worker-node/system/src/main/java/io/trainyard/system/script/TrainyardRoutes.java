package io.trainyard.system.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.system.script.events.EventDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Answers the Python client in the master's place, without notices and findings, which the host
 * prints. Thread-safe.
 */
final class TrainyardRoutes {
  private static final String INIT = "init";

  /**
   * Serialized events of TensorBoard.
   *
   * @param folder of their writer, relative to that of the main writer
   */
  record Events(@Nullable String folder, List<byte[]> events) {
    Events {
      if (events == null || events.stream().anyMatch(Objects::isNull)) {
        throw new TrainyardException(ErrorCode.INVALID_REQUEST, "The body needs a list of events.");
      }
    }
  }

  /** Each numbers its batches from 1. */
  private static final class Sender {
    final RelayedRun run;
    final String source;
    final EventDecoder decoder;
    long sequence;

    Sender(RelayedRun run, String source) {
      Precedence precedence = run.precedence();
      this.run = run;
      this.source = source;
      this.decoder =
          new EventDecoder(
              new EventDecoder.Listener(
                  point -> precedence.add(source, point),
                  (name, value) -> precedence.set(source, name, value),
                  item -> precedence.add(source, item),
                  run.sender()::notice));
    }
  }

  private final Map<String, Sender> senders = new ConcurrentHashMap<>();
  private final CommandRuns group;
  private final ExitReason exit;

  TrainyardRoutes(CommandRuns group, ExitReason exit) {
    this.group = group;
    this.exit = exit;
  }

  /** In answers, "runId" is the sender's id, and "id" that of its run, once it has one. */
  Object begin(JsonNode query, ScriptRequest request) throws IOException {
    String source = query.path("source").asText(INIT);
    RelayedRun run =
        group.claim(
            source,
            query.path("process").asText(""),
            old ->
                old.named(request.name())
                    .inProject(request.script().project())
                    .withAll(Objects.requireNonNullElse(request.tags(), List.of())));
    String id = UUID.randomUUID().toString();
    senders.put(id, new Sender(run, source));
    return answer(run, Map.of("runId", id, "steps", run.earlierSteps()));
  }

  Object report(String id, ScriptReport report) {
    Sender sender = sender(id);
    synchronized (sender) {
      for (ScriptBatch batch : report.batches()) {
        if (batch.sequence() > sender.sequence) {
          sender.run.precedence().add(sender.source, batch);
          sender.sequence = batch.sequence();
        }
      }
      return answer(
          sender.run,
          Map.of("sequence", sender.sequence, "notices", List.of(), "findings", List.of()));
    }
  }

  Object decode(String id, Events events) {
    Sender sender = sender(id);
    String folder = Objects.requireNonNullElse(events.folder(), "");
    synchronized (sender) {
      events.events().forEach(event -> sender.decoder.decode(folder, event));
    }
    return answer(sender.run, Map.of());
  }

  Object end(String id, ScriptEnd end) {
    RelayedRun run = sender(id).run;
    exit.told(end);
    group.end(run, end);
    return answer(run, Map.of("runId", id, "state", end.state()));
  }

  ScriptFile store(String id, String name, InputStream body) throws IOException {
    return sender(id).run.store(name, body, _ -> {});
  }

  private Sender sender(String id) {
    return senders.computeIfAbsent(id, _ -> new Sender(group.first(), INIT));
  }

  private static Object answer(RelayedRun run, Map<String, Object> fields) {
    Map<String, Object> answer = new HashMap<>(fields);
    answer.putIfAbsent("state", RunState.RUNNING);
    run.sink().id().ifPresent(id -> answer.put("id", id));
    return answer;
  }
}
