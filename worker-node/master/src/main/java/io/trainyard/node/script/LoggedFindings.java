package io.trainyard.node.script;

import io.trainyard.contract.score.Finding;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.node.run.Run;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Gives each kind of finding one line in the log of a run, where it stays. Not thread-safe. */
final class LoggedFindings {
  /** More than there are kinds of finding. */
  private static final int MAX_LINES = 100;

  /**
   * The history selects the last lines by their numbers, and then sorts them by time. With numbers
   * beyond those of any output, findings are among the last lines of even the longest log.
   */
  private static final long FIRST_NUMBER = 1_000_000_000_000L;

  private final Set<String> loggers = new HashSet<>();

  LoggedFindings(Run run, ScriptTelemetry telemetry) {
    telemetry.lastLines(run.id(), run.attemptNumber(), MAX_LINES).stream()
        .filter(ScriptOutput::isFinding)
        .forEach(line -> loggers.add(line.logger()));
  }

  /** Returns the lines of those findings that the log does not have yet. */
  List<LogLine> newLines(Run run, List<Finding> findings, Instant now) {
    List<LogLine> lines = new ArrayList<>();
    for (Finding finding : findings) {
      String logger = ScriptOutput.FINDING_LOGGER + finding.code();
      if (loggers.add(logger)) {
        lines.add(
            new LogLine(
                "trainyard",
                run.id(),
                run.attemptNumber(),
                FIRST_NUMBER + loggers.size(),
                "WARN",
                logger,
                "Warning: " + finding.text(),
                now));
      }
    }
    return lines;
  }
}
