package io.trainyard.system.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptTraining;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.util.Files;

/** A master that keeps each batch once, and can be away. */
final class RecordingSink implements ScriptSink {
  final List<ScriptBatch> batches = new CopyOnWriteArrayList<>();
  final List<String> notices = new CopyOnWriteArrayList<>();
  final Map<String, String> files = new ConcurrentHashMap<>();
  final CompletableFuture<ScriptEnd> end = new CompletableFuture<>();
  volatile RunLabels labels = RunLabels.NONE;
  volatile RunState state = RunState.RUNNING;
  volatile boolean away;
  volatile List<Finding> findings = List.of();
  final Map<Integer, RecordingSink> further = new ConcurrentHashMap<>();
  private final String id;

  RecordingSink() {
    this(1);
  }

  private RecordingSink(int number) {
    id = "r-" + number;
  }

  /** Stores only the first batch of a report, as the rate limit may. */
  @Override
  public ScriptReceipt report(ScriptReport report) {
    answer();
    assertThat(Json.bytes(report).length).isLessThan(1_000_000);
    report.batches().stream()
        .filter(it -> it.sequence() > batches.size())
        .limit(1)
        .forEach(batches::add);
    return new ScriptReceipt(batches.size(), state, List.of(), findings);
  }

  @Override
  public void storeFile(String name, Path content) {
    answer();
    if (name.equals("refused")) {
      throw new TrainyardException(ErrorCode.INSUFFICIENT_STORAGE, "Your storage is full.");
    }
    files.put(name, Files.contentOf(content.toFile(), UTF_8));
  }

  @Override
  public Optional<String> id() {
    return Optional.of(id);
  }

  @Override
  public Named label(ScriptTraining training) {
    answer();
    RecordingSink run = training(training.number());
    if (training.tags() != null) {
      run.labels = new RunLabels(training.name(), training.tags(), training.project());
    }
    return new Named(run.id, Objects.requireNonNullElse(run.labels.name(), "unnamed"));
  }

  @Override
  public ScriptSink forRun(String runId) {
    return training(Integer.parseInt(runId.substring(2)));
  }

  RecordingSink training(int number) {
    return number == 1 ? this : further.computeIfAbsent(number, RecordingSink::new);
  }

  @Override
  public void notice(String sentence) {
    notices.add(sentence);
  }

  @Override
  public void end(ScriptEnd given) {
    answer();
    end.complete(given);
  }

  private void answer() {
    if (away) {
      throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No master answers.");
    }
  }

  List<String> points() {
    return batches.stream()
        .flatMap(batch -> batch.points().stream())
        .map(point -> point.step() + "=" + point.values().values().iterator().next())
        .toList();
  }

  Map<String, String> config() {
    Map<String, String> config = new HashMap<>();
    batches.stream().flatMap(it -> Stream.ofNullable(it.config())).forEach(config::putAll);
    return config;
  }

  List<String> lines() {
    return batches.stream()
        .flatMap(it -> Stream.ofNullable(it.output()))
        .flatMap(it -> it.lines().stream())
        .toList();
  }
}
