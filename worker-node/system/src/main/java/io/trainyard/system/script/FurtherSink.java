package io.trainyard.system.script;

import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptTraining;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The run of a command's second or later training. It begins with the first request that reaches
 * the master, and speaks through the command's run, which has the output. Thread-safe.
 */
final class FurtherSink implements ScriptSink {
  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final int number;
  private final ScriptSink first;
  private final SpoolSender voice;
  private @Nullable ScriptSink begun;
  private volatile String name = "";

  FurtherSink(int number, ScriptSink first, SpoolSender voice) {
    this.number = number;
    this.first = first;
    this.voice = voice;
  }

  @Override
  public Optional<String> id() {
    String attempt = first.resumedAttempt().map(it -> "." + it).orElse("");
    return first.id().map(id -> TrainingIds.of(id + attempt, number));
  }

  /** Its sender knows no other training than its own. */
  @Override
  public synchronized Named label(ScriptTraining own) {
    Named run = first.label(new ScriptTraining(number, own.name(), own.tags(), own.project()));
    name = run.name();
    if (begun == null) {
      begun = first.forRun(run.id());
      voice.say("Training %s is run %s (%s).".formatted(number, run.id(), run.name()));
    }
    return run;
  }

  private synchronized ScriptSink run() {
    if (begun == null) {
      var _ = label(new ScriptTraining(number, null, null, null));
    }
    return Objects.requireNonNull(begun);
  }

  @Override
  public ScriptReceipt report(ScriptReport report) {
    ScriptReceipt receipt = run().report(report);
    receipt.findings().stream()
        .filter(finding -> warned.add(finding.code()))
        .forEach(finding -> voice.say("Warning for " + name + ": " + finding.text()));
    return receipt;
  }

  @Override
  public void storeFile(String file, Path content) {
    run().storeFile(file, content);
  }

  @Override
  public void refused(String file, Path content) throws IOException {
    first.refused(number + "/" + file, content);
  }

  @Override
  public void notice(String sentence) {
    // The command's run says this once for all.
    if (!sentence.startsWith(SpoolSender.OUTAGE)) {
      voice.notice(sentence);
    }
  }

  @Override
  public void end(ScriptEnd end) {
    run().end(end);
    // Some findings are only drawn at the end.
    var _ = report(new ScriptReport(List.of(), null));
  }
}
