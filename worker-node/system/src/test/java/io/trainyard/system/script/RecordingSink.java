package io.trainyard.system.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.util.Files;
import org.jspecify.annotations.Nullable;

/** A master that keeps each batch once, and can be away. */
final class RecordingSink implements ScriptSink {
  final List<ScriptBatch> batches = new CopyOnWriteArrayList<>();
  final List<String> notices = new CopyOnWriteArrayList<>();
  final Map<String, String> files = new ConcurrentHashMap<>();
  final CompletableFuture<ScriptEnd> end = new CompletableFuture<>();
  volatile RunLabels labels = RunLabels.NONE;
  volatile RunState state = RunState.RUNNING;
  volatile boolean away;

  /** Stores only the first batch of a report, as the rate limit may. */
  @Override
  public ScriptReceipt report(ScriptReport report) {
    answer();
    assertThat(Json.bytes(report).length).isLessThan(1_000_000);
    report.batches().stream()
        .filter(it -> it.sequence() > batches.size())
        .limit(1)
        .forEach(batches::add);
    return new ScriptReceipt(batches.size(), state, List.of(), List.of());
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
  public void annotate(@Nullable String name, List<String> tags) {
    answer();
    labels = new RunLabels(name, tags);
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

  List<String> lines() {
    return batches.stream()
        .flatMap(it -> Stream.ofNullable(it.output()))
        .flatMap(it -> it.lines().stream())
        .toList();
  }
}
