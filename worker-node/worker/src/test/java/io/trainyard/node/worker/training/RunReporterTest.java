package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.engine.train.IterationReport;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.worker.AttemptSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RunReporterTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  private final List<Metric.Iteration> metrics = new ArrayList<>();
  private long nanos;
  private final RunReporter reporter =
      new RunReporter(
          new AttemptSpec(
              "run-1",
              1,
              RunScenario.spec(),
              "dataset",
              List.of(),
              null,
              List.of(),
              null,
              null,
              null,
              FailedSettings.NONE),
          "worker-1",
          metric -> metrics.add((Metric.Iteration) metric),
          Clock.fixed(NOW, ZoneOffset.UTC),
          () -> nanos);

  @Test
  void metricsHaveTheAccuracyOfTheBatchWithFourDecimals() {
    report(1, 0.987_654);

    assertThat(metrics).extracting(Metric.Iteration::accuracy).containsExactly(0.9877);
  }

  @Test
  void manyComputersWarnOnceOfTheAccuracy() {
    var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("run");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try {
      IntStream.of(2, 3)
          .forEach(n -> reporter.workersAdapted(RunWorkers.unlimited(n, 0, List.of())));
      assertThat(lines.list)
          .noneMatch(line -> line.getFormattedMessage().contains("less accurate"));

      IntStream.of(4, 3, 10)
          .forEach(n -> reporter.workersAdapted(RunWorkers.unlimited(n, 0, List.of())));
    } finally {
      logger.detachAppender(lines);
    }

    assertThat(lines.list)
        .filteredOn(line -> line.getFormattedMessage().contains("less accurate"))
        .hasSize(1);
  }

  @Test
  void theProgressHasTheThreadsOfTheWorker() {
    try (ComputeThreads five = new ComputeThreads(5)) {
      ComputeThreads before = five.install();
      try {
        assertThat(reporter.progress().threads()).isEqualTo(5);
      } finally {
        before.install();
      }
    }
  }

  @Test
  void metricsHaveNoAccuracyIfItIsNotMeasured() {
    report(1, Double.NaN);

    assertThat(metrics).extracting(Metric.Iteration::accuracy).containsOnlyNulls();
  }

  @Test
  void metricsHaveTheLoadOfTheWorkerWhichIsMeasuredOnceASecond() {
    report(1, 0.5);
    nanos = Duration.ofMillis(500).toNanos();
    report(2, 0.5);
    nanos = Duration.ofMillis(1_500).toNanos();
    report(3, 0.5);

    assertThat(metrics).extracting(Metric.Iteration::load).doesNotContainNull().hasSize(3);
    assertThat(metrics.get(1).load()).isSameAs(metrics.get(0).load());
    assertThat(metrics.get(2).load()).isNotSameAs(metrics.get(0).load());
  }

  @Test
  void sendsAllPointsOfARoundWithTheTimesAtWhichTheyWereTrained() {
    reporter.iterationDone(
        new IterationReport(1, 1, 10, 100, 0.9, 2_000, null, Duration.ofSeconds(2), 0.001, null),
        null);
    reporter.iterationDone(
        new IterationReport(1, 1, 20, 100, 0.7, 2_000, null, Duration.ZERO, 0.001, null), null);

    assertThat(metrics).extracting(Metric.Iteration::at).containsExactly(NOW.minusSeconds(2), NOW);
    assertThat(metrics).extracting(Metric.Iteration::loss).containsExactly(0.9, 0.7);
    assertThat(reporter.progress().loss()).isEqualTo(0.7);
  }

  @Test
  void theNextMetricHasNewContributionsOfTheWorkers() {
    RunWorkers two = RunWorkers.unlimited(2, 0.06, List.of(new WorkerSpeed("worker-1", 900)));
    report(1, 0.5);
    reporter.workersMeasured(two);
    for (int iteration = 2; iteration <= 3; iteration++) {
      report(iteration, 0.5);
    }

    assertThat(metrics).extracting(Metric.Iteration::workers).containsExactly(null, 2, 2);
    assertThat(metrics)
        .extracting(Metric.Iteration::contributions)
        .containsExactly(null, two, null);
  }

  @Test
  void onlyTheProgressHasTheComputers() {
    List<ComputerWork> work = List.of(new ComputerWork("laptop", 0.4, 2.0, null, null, null));
    RunWorkers two = new RunWorkers(2, 0.06, List.of(), Bottleneck.link(), List.of());
    reporter.showComputers(() -> work);
    report(1, 0.5);
    assertThat(reporter.progress().workers()).isNull();

    reporter.workersMeasured(two);
    report(2, 0.5);

    assertThat(reporter.progress().workers())
        .isEqualTo(new RunWorkers(2, 0.06, List.of(), Bottleneck.link(), work));
    assertThat(metrics.get(1).contributions()).isEqualTo(two);
  }

  @Test
  void anOwnerThatIsAloneSaysWhyInItsProgress() {
    RunWorkers waiting = new RunWorkers(1, 0, List.of(), Bottleneck.data(), List.of());
    reporter.workersMeasured(waiting);
    report(1, 0.5);
    assertThat(reporter.progress().workers()).isEqualTo(waiting);

    List<ComputerWork> unused =
        List.of(new ComputerWork("laptop", 0, null, null, "SHORT_RUN", null));
    reporter.showComputers(() -> unused);
    reporter.workersMeasured(RunWorkers.unlimited(1, 0, List.of()));
    report(2, 0.5);

    assertThat(reporter.progress().workers())
        .isEqualTo(new RunWorkers(1, 0, List.of(), null, unused));
    assertThat(metrics).extracting(Metric.Iteration::workers).containsOnlyNulls();
    assertThat(metrics).extracting(Metric.Iteration::contributions).containsOnlyNulls();
  }

  private void report(long iteration, double accuracy) {
    reporter.iterationDone(
        new IterationReport(
            1,
            1,
            iteration,
            100,
            0.5,
            2_000,
            Double.isNaN(accuracy) ? null : ScoreMetric.ACCURACY.of(accuracy),
            Duration.ZERO,
            0.001,
            null),
        null);
  }
}
