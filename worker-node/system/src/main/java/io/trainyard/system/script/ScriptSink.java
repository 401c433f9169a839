package io.trainyard.system.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptTraining;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes what belongs to one run to the master. Blocking. A TrainyardException whose status is 401,
 * 403, 429 or at least 500 makes the caller try again; any other is a refusal.
 */
public interface ScriptSink {
  /** Takes a training that gets no run. */
  ScriptSink DISCARDING =
      new ScriptSink() {
        @Override
        public ScriptReceipt report(ScriptReport report) {
          return new ScriptReceipt(Long.MAX_VALUE, RunState.RUNNING, List.of(), List.of());
        }

        @Override
        public void storeFile(String name, Path content) {}

        @Override
        public void end(ScriptEnd end) {}
      };

  /** A run at the master. */
  record Named(String id, String name) {
    public static Named of(RunView run) {
      return new Named(run.runId(), Objects.requireNonNullElse(run.name(), run.runId()));
    }
  }

  /** Returns the run's id once the master has given it one. Never blocks. */
  default Optional<String> id() {
    return Optional.empty();
  }

  /** Returns the number of the attempt if the run has been resumed. Never blocks. */
  default Optional<Integer> resumedAttempt() {
    return Optional.empty();
  }

  ScriptReceipt report(ScriptReport report);

  void storeFile(String name, Path content);

  /** Only the sink of a queued script's first run knows ranks. */
  default RankReport.Answer reportRanks(RankReport report) {
    throw new TrainyardException(ErrorCode.INVALID_REQUEST, "It has no ranks.");
  }

  /** Only the sink of a queued script's first run removes files. */
  default void removeFile(String name) {
    throw new TrainyardException(ErrorCode.INVALID_REQUEST, "It removes no files.");
  }

  /**
   * Returns the files to send once the script has ended, by their names and in that order.
   *
   * @param leftOut receives a sentence for each reason for which others are not sent
   */
  default Map<String, Path> collectResults(Consumer<String> leftOut) throws IOException {
    return Map.of();
  }

  /** The run does not take this file. One that the spool holds is deleted after this call. */
  default void refused(String name, Path content) throws IOException {}

  /** Passes on what the script calls one of its trainings, whose run begins if necessary. */
  default Named label(ScriptTraining training) {
    return new Named("", "");
  }

  /** Returns a silent sink for the run of a further training. */
  default ScriptSink forRun(String runId) {
    throw new TrainyardException(ErrorCode.INVALID_REQUEST, "It takes only one run.");
  }

  /** Tells the user what was left out or is delayed. Each sentence comes once. */
  default void notice(String sentence) {}

  void end(ScriptEnd end);
}
