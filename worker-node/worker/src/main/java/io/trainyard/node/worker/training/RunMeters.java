package io.trainyard.node.worker.training;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.score.Score;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.worker.AttemptSpec;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the progress of the current run as gauges in this node's metrics. {@link #close}
 * removes them, so that their number does not grow with each run.
 */
final class RunMeters implements AutoCloseable {
  private final MeterRegistry meters;
  private final List<Meter> gauges;

  RunMeters(MeterRegistry meters, AttemptSpec attemptSpec, RunReporter reporter) {
    this.meters = meters;
    Tags tags =
        Tags.of(
            MetricNames.RUN,
            attemptSpec.runId(),
            MetricNames.MODEL,
            attemptSpec.training().model().name().toLowerCase(Locale.ROOT));
    this.gauges =
        List.of(
            register(MetricNames.RUN_LOSS, tags, reporter, run -> orNaN(run.progress().loss())),
            register(
                MetricNames.RUN_ACCURACY,
                tags,
                reporter,
                run -> orNaN(Score.accuracyOf(run.score()))),
            register(
                MetricNames.RUN_ERROR, tags, reporter, run -> orNaN(Score.errorOf(run.score()))),
            register(MetricNames.RUN_EPOCH, tags, reporter, run -> run.progress().epoch()),
            register(MetricNames.RUN_SPEED, tags, reporter, RunMeters::speed));
  }

  /**
   * Adds each computer's work to counters. These are never removed, because their number grows only
   * with the computers.
   */
  void count(WorkLedger ledger) {
    for (ComputerWork work : ledger.computers()) {
      Tags tags = Tags.of(MetricNames.COMPUTER, work.computer());
      meters.counter(MetricNames.SHARED_WORK, tags).increment(work.share() * ledger.seconds());
      meters
          .counter(MetricNames.SHARED_SAVED, tags)
          .increment(Math.max(0, Objects.requireNonNullElse(work.savedSeconds(), 0.0)));
    }
  }

  /** Returns the items per second, or 0 outside the training phase. */
  private static double speed(RunReporter reporter) {
    RunProgress now = reporter.progress();
    return now.phase() == RunProgress.Phase.TRAINING ? orNaN(now.imagesPerSecond()) : 0;
  }

  private static double orNaN(@Nullable Double value) {
    return Objects.requireNonNullElse(value, Double.NaN);
  }

  private Gauge register(
      String name, Tags tags, RunReporter reporter, ToDoubleFunction<RunReporter> value) {
    return Gauge.builder(name, reporter, value).tags(tags).register(meters);
  }

  @Override
  public void close() {
    gauges.forEach(meters::remove);
  }
}
