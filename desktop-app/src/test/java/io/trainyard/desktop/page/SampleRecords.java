package io.trainyard.desktop.page;

import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.telemetry.Metric;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Large records for tests, without the optional components that few tests need. */
public final class SampleRecords {
  private SampleRecords() {}

  /** A metric of a run with one worker. */
  public static Metric.Iteration iteration(
      String runId,
      int attempt,
      long sequence,
      String workerId,
      int epoch,
      int epochs,
      long iteration,
      long totalIterations,
      double loss,
      double imagesPerSecond,
      Instant at) {
    return new Metric.Iteration(
        runId,
        attempt,
        sequence,
        workerId,
        epoch,
        epochs,
        iteration,
        totalIterations,
        loss,
        imagesPerSecond,
        at,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** The progress of a run with as many workers as requested. */
  public static RunProgress runProgress(
      String runId,
      int attempt,
      RunProgress.Phase phase,
      int epoch,
      int epochs,
      long iteration,
      long totalIterations,
      @Nullable Double loss,
      @Nullable Double imagesPerSecond,
      @Nullable RunWorkers workers) {
    return new RunProgress(
        runId,
        attempt,
        phase,
        epoch,
        epochs,
        iteration,
        totalIterations,
        loss,
        imagesPerSecond,
        workers,
        null,
        null,
        null,
        null);
  }
}
