package io.trainyard.node.script.ranks;

import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.system.script.ExitReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Puts the lines of the further workers, and the master's own, into a run's log. Thread-safe. */
public final class RankOutput {
  private static final String MASTER = "master";

  private final Map<String, Long> numbers = new HashMap<>();
  private final String runId;
  private final int attempt;
  private long ofFirstWorker;

  RankOutput(String runId, int attempt) {
    this.runId = runId;
    this.attempt = attempt;
  }

  synchronized void noteFirstWorker(ScriptOutput output) {
    ofFirstWorker = Math.max(ofFirstWorker, output.first() + output.lines().size());
  }

  /** The prefix is that of PyTorch's tracebacks, which have it already. */
  synchronized List<LogLine> of(String worker, int rank, ScriptOutput output, Instant now) {
    List<LogLine> lines = new ArrayList<>();
    for (int i = 0; i < output.lines().size(); i++) {
      String text = output.lines().get(i);
      lines.add(
          line(
              worker,
              output.isError(i) ? ScriptOutput.ERROR_LOGGER : "script",
              ExitReason.RANK.matcher(text).lookingAt() ? text : "[rank" + rank + "]: " + text,
              now));
    }
    return lines;
  }

  public synchronized LogLine ofMaster(String sentence, Instant now) {
    return line(MASTER, ScriptOutput.ERROR_LOGGER, "trainyard: " + sentence, now);
  }

  /** The history takes the highest numbers for the last lines, so these keep up with rank 0. */
  private LogLine line(String writer, String logger, String text, Instant at) {
    long number = Math.max(numbers.getOrDefault(writer, 0L) + 1, ofFirstWorker);
    numbers.put(writer, number);
    String shortened = ScriptLimits.shortened(text, ScriptLimits.MAX_LINE_LENGTH);
    return new LogLine(writer, runId, attempt, number, "INFO", logger, shortened, at);
  }
}
