package io.trainyard.cli.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.Finding;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Trainyard's own words about the run of a script, which go to the error stream. Thread-safe. */
final class ScriptMessages {
  /**
   * The result with {@code --json}.
   *
   * @param runId null if the run has never reached the master
   * @param delivered of a local script: whether the master has all of it
   * @param results of a queued script: the folder with its files, if it has any
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Result(
      @Nullable String runId,
      String state,
      @Nullable String reason,
      @Nullable Integer exitCode,
      @Nullable Boolean delivered,
      @Nullable String results) {}

  private final Set<String> shown = ConcurrentHashMap.newKeySet();
  private final TerminalOutput terminal;
  private final String prefix;

  ScriptMessages(TerminalOutput terminal, String prefix) {
    this.terminal = terminal;
    this.prefix = prefix;
  }

  void say(String sentence) {
    terminal.notice("trainyard: " + prefix + Words.safe(sentence));
  }

  /** Says each kind of finding once. */
  void warn(String heading, List<Finding> findings) {
    findings.stream()
        .filter(finding -> shown.add(finding.code()))
        .forEach(finding -> say(heading + ": " + finding.text()));
  }

  void ended(@Nullable String runId, RunState state, @Nullable String reason) {
    String run = runId == null ? "The run" : "Run " + runId;
    say(
        switch (state) {
          case SUCCEEDED -> run + " succeeded.";
          case CANCELLED -> run + " was cancelled.";
          default -> run + " failed" + (reason == null ? "." : ": " + reason);
        });
  }
}
