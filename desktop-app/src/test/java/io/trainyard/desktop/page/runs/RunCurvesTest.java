package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.desktop.page.SampleRecords;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.task.ManualTaskExecutor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RunCurvesTest {
  private static final RunView RUNNING = SampleRuns.run("a", RunState.RUNNING);

  private final ManualTaskExecutor executor = new ManualTaskExecutor();
  private final List<String> requests = new ArrayList<>();
  private final MovedClock clock = new MovedClock();
  private final RunCurves curves =
      new RunCurves(
          this::metrics, id -> new RunSeries(0, List.of(), null, null), executor.tasks(), clock);
  private boolean isDown;

  private MetricHistory metrics(String runId) {
    requests.add(runId);
    if (isDown) {
      throw new IllegalStateException("The master is down");
    }
    Metric point = SampleRecords.iteration(runId, 1, 1, "w", 1, 1, 1, 10, 0.5, 100, Instant.EPOCH);
    return new MetricHistory(runId, 0, List.of(point), null);
  }

  @Test
  void loadsOneRunAfterTheOtherAndTheLatestRequestFirst() {
    for (String id : List.of("a", "b", "c")) {
      curves.of(SampleRuns.run(id, RunState.SUCCEEDED));
    }
    assertThat(executor.waiting()).isEqualTo(1);

    executor.doAll();

    assertThat(requests).containsExactly("a", "c", "b");
    assertThat(curves.loads().get()).isEqualTo(3);
  }

  @Test
  void loadsARunAgainWhenItHasEndedAndThenNeverAgain() {
    load(RUNNING);
    load(RUNNING);
    assertThat(requests).hasSize(1);

    RunView ended = SampleRuns.run("a", RunState.SUCCEEDED);
    load(ended);
    clock.move(Duration.ofHours(1));
    load(ended);

    assertThat(requests).hasSize(2);
    RunCurves.Loaded curve = Objects.requireNonNull(curves.of(ended).get());
    assertThat(curve.trainingLoss().size()).isEqualTo(1);
  }

  @Test
  void triesAgainSomeSecondsAfterAFailure() {
    isDown = true;
    load(RUNNING);
    isDown = false;
    load(RUNNING);
    assertThat(curves.of(RUNNING).get()).isNull();

    clock.move(Duration.ofSeconds(4));
    load(RUNNING);

    assertThat(requests).hasSize(2);
    assertThat(curves.of(RUNNING).get()).isNotNull();
  }

  @Test
  void asksForNothingBeforeTheTrainingStarts() {
    load(SampleRuns.run("a", RunState.QUEUED, run -> run.putNull("startedAt")));

    assertThat(requests).isEmpty();
  }

  private void load(RunView run) {
    curves.of(run);
    executor.doAll();
  }

  private static final class MovedClock extends Clock {
    private Instant now = Instant.parse("2026-11-23T20:00:00Z");

    void move(Duration by) {
      now = now.plus(by);
    }

    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      throw new UnsupportedOperationException();
    }
  }
}
