package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.telemetry.Metric;
import java.util.HashSet;
import java.util.Set;

/** Prints each kind of finding once for a run that trains. For one thread. */
public final class LiveFindings {
  private final CommandContext context;
  private final Set<String> shown = new HashSet<>();

  public LiveFindings(CommandContext context) {
    this.context = context;
  }

  /**
   * Prints the findings of a metric that are new. Those of a script are lines of its log.
   *
   * @param beforePrinting clears the line, if a progress bar is on it
   */
  public void show(Metric metric, Runnable beforePrinting) {
    if (metric instanceof Metric.Iteration point
        && point.script() == null
        && point.findings() != null) {
      for (Finding finding : point.findings()) {
        if (shown.add(point.runId() + " " + finding.code())) {
          beforePrinting.run();
          print(point.runId(), finding);
        }
      }
    }
  }

  /** Asks for the run, because it may have been steered, or have ended. */
  private void print(String runId, Finding finding) {
    RunExtras.of(context, "the run", runs -> runs.find(runId))
        .ifPresentOrElse(
            run -> new AdvicePrinter(context.terminal(), run).warn(finding),
            () -> context.terminal().printWrapped("Warning: " + Words.safe(finding.text()), 2));
  }
}
