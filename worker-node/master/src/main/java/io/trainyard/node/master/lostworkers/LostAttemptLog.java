package io.trainyard.node.master.lostworkers;

import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says in the log of a run that it has lost its worker, which cannot say so itself. */
public final class LostAttemptLog {
  private static final Logger LOG = LoggerFactory.getLogger(LostAttemptLog.class);

  private LostAttemptLog() {}

  /** Logs under the next attempt, so that the line follows all lines of the lost one. */
  public static void write(AttemptLost lost, RunRegistry registry) {
    String next =
        registry
            .find(lost.runId())
            .filter(run -> !run.hasEnded())
            .map(LostAttemptLog::continuation)
            .orElse("");
    LOG.atWarn()
        .addKeyValue("runId", lost.runId())
        .addKeyValue("attempt", lost.attempt() + 1)
        .log(
            "{} {} during attempt {}{}",
            lost.owner().workerId(),
            cause(lost.why()),
            lost.attempt(),
            next);
  }

  private static String cause(String reason) {
    return switch (reason) {
      case EndReasons.PROCESS_ENDED, EndReasons.WORKER_RESTARTED -> "died";
      case EndReasons.CLUSTER_RESTARTED -> "ended with the whole cluster";
      default -> "stopped responding";
    };
  }

  private static String continuation(Run run) {
    return run.resumeCheckpoint()
        .map(saved -> "; the run continues from iteration " + saved.iteration())
        .orElse("; the run starts again, because it has no checkpoint yet");
  }
}
