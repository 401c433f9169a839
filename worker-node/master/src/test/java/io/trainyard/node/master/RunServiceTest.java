package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.history.DatasetNameCache;
import io.trainyard.node.history.RunFieldSearch;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.master.assignment.RetryBackoff;
import io.trainyard.node.master.assignment.WaitReasons;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.script.InMemoryTelemetry;
import io.trainyard.node.script.ScriptTracker;
import io.trainyard.node.service.MetricSource;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The last log lines of runs that reached the retry limit, and steering. */
class RunServiceTest {
  private static final int LOSSES = 3;

  private final InMemoryJournal journal = new InMemoryJournal();
  private final FakeHistory fakeHistory = new FakeHistory();
  private final ManualTimer timer = new ManualTimer();
  private final WorkerRegistry workers = new WorkerRegistry(timer);
  private final FakeSeries series = new FakeSeries();
  private final RunService service = createService();

  private RunService createService() {
    return new RunService(
        journal,
        new SubmissionService(
            journal, new InMemoryDatasets(), new FakeResources().settings(), timer),
        workers,
        new WaitReasons(
            ref -> new DatasetReadiness.Answer.Ready(ref, List.of()),
            (run, encoder) -> new WeightsReadiness.Answer.Ready(),
            workers,
            new RetryBackoff(timer, () -> 0),
            () -> false),
        fakeHistory,
        new ModelService(
            journal,
            (id, out) -> false,
            deleted -> {},
            new StoredModelOnnxWriter(
                (id, out) -> false,
                model -> PicturePreparation.of(Fit.PAD),
                file -> Path.of(file.name()),
                id -> Optional.empty()),
            (run, threshold) -> null),
        new NetworkFinder(new InMemoryDatasets(), (id, out) -> false),
        new ScriptTracker(journal, new InMemoryTelemetry(), Clock.systemUTC()),
        new RunFieldSearch(
            series, new DatasetNameCache(new InMemoryDatasets(), Clock.systemUTC())));
  }

  private void logged(String run, double last, double highest) {
    journal.scenario.tracked(run);
    series.stored.put(run, Map.of("val/f1", new MetricRange(2, last, 0, highest)));
  }

  private List<String> ids(@Nullable String sort, @Nullable String project, String... where) {
    var fields = new RunQuery.Fields(sort, false, project, List.of(where));
    return service.list(RunQuery.all(2).withFields(fields)).runs().stream()
        .map(RunView::runId)
        .toList();
  }

  @Test
  void waitsForTheMetricsOfAllRunsBeforeItCutsThePage() {
    logged("a", 0.8, 0.8);
    logged("b", 0.6, 0.9);
    logged("c", 0.7, 0.7);
    journal.scenario.submitted("training");

    assertThat(ids("state", null)).hasSize(2);
    assertThat(series.loaded).isEmpty();
    assertThat(ids("val/f1", null)).containsExactly("a", "c");
    assertThat(ids("best:val/f1", null, "val/f1<0.75")).containsExactly("b", "c");
  }

  @Test
  void namesTheNearestFieldsInPlaceOfAnUnknownOne() {
    logged("a", 0.8, 0.8);

    assertThatThrownBy(() -> ids("val/f2", null))
        .hasMessageContaining("are last:val/f1, best:val/f1");
    assertThatThrownBy(() -> ids(null, null, "val/f1>high"))
        .hasMessageContaining("is no condition");
  }

  @Test
  void aRunCanBeMovedToAnotherProjectAndBack() {
    journal.scenario.submitted("a").submitted("b");

    service.annotate("a", new AnnotateRequest(null, null, null, null, "thesis"));
    assertThat(ids(null, "thesis")).containsExactly("a");
    assertThat(service.cloneRun("a", CloneRequest.SAME, null).project()).isEqualTo("thesis");

    service.annotate("a", new AnnotateRequest(null, null, null, null, ""));
    assertThat(ids(null, "mnist")).containsExactly("b", "a");
  }

  private void lostThrice(String run) {
    journal.scenario.submitted(run);
    for (int attempt = 1; attempt <= LOSSES; attempt++) {
      Owner owner = journal.scenario.worker("worker-1");
      journal.scenario.opened(run, attempt).then(new Claimed(run, attempt, owner));
      journal.scenario.then(new AttemptLost(run, attempt, owner, "was killed"));
    }
  }

  @Test
  void runAtTheRetryLimitHasTheLastLogLinesOfItsLastAttempt() {
    lostThrice("a");

    RunError error = Objects.requireNonNull(service.find("a").error());

    assertThat(error.code()).isEqualTo(EndReasons.POISON);
    assertThat(error.lastLines()).containsExactly(fakeHistory.line("a", 3));
    assertThat(fakeHistory.requested).containsExactly("a/3/200");
  }

  @Test
  void listsDoNotContainTheLogLines() {
    lostThrice("a");

    RunError error = Objects.requireNonNull(service.list(RunQuery.all(10)).runs().get(0).error());

    assertThat(error.lastLines()).isNull();
    assertThat(fakeHistory.requested).isEmpty();
  }

  @Test
  void logLinesAreMissingWhileTheHistoryIsUnavailable() {
    lostThrice("a");
    fakeHistory.away = true;

    RunError error = Objects.requireNonNull(service.find("a").error());

    assertThat(error.code()).isEqualTo(EndReasons.POISON);
    assertThat(error.lastLines()).isNull();
  }

  @Test
  void runThatFailedWithAnErrorHasNoLogLines() {
    Owner owner = journal.scenario.worker("worker-1");
    journal.scenario.running("a", owner);
    journal.scenario.then(new Failed("a", 1, owner, RunError.of(EndReasons.DIVERGED, "why"), 20));

    assertThat(service.find("a").error()).isEqualTo(RunError.of(EndReasons.DIVERGED, "why"));
    assertThat(fakeHistory.requested).isEmpty();
  }

  @Test
  void refusesFewerEpochsThanHaveBegun() {
    trainingInEpoch(3);

    assertThatThrownBy(() -> service.steer("a", new SteerRequest(0.5, 2)))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.INVALID_HYPERPARAMETER);
              assertThat(e.problem().field()).isEqualTo("epochs");
            })
        .hasMessage("The run is in epoch 3, so epochs must be at least 3.");

    assertThat(service.find("a").steering()).isEmpty();
    assertThat(service.steer("a", new SteerRequest(null, 3)).steering())
        .extracting(Steering::value)
        .containsExactly(3.0);
  }

  @Test
  void acceptsFewerEpochsAfterTheLossOfTheWorker() {
    Owner owner = trainingInEpoch(3);
    journal.scenario.then(new AttemptLost("a", 1, owner, "was killed"));

    assertThat(service.find("a").progress()).isNull();
    assertThat(service.steer("a", new SteerRequest(null, 2)).steering())
        .extracting(Steering::value)
        .containsExactly(2.0);
  }

  @Test
  void acceptsARepeatedRequestAlthoughAnEpochBeganSince() {
    Owner owner = trainingInEpoch(3);
    service.steer("a", new SteerRequest(null, 3));
    reportEpoch(owner, 4);

    assertThat(service.steer("a", new SteerRequest(null, 3)).steering())
        .extracting(Steering::value)
        .containsOnly(3.0);
    assertThatThrownBy(() -> service.steer("a", new SteerRequest(null, 2)))
        .hasMessage("The run is in epoch 4, so epochs must be at least 4.");
  }

  @Test
  void refusesToSteerARunThatHasEndedForThatReason() {
    Owner owner = trainingInEpoch(3);
    journal.scenario.then(new Failed("a", 1, owner, RunError.of(EndReasons.DIVERGED, "why"), 20));

    assertThatThrownBy(() -> service.steer("a", new SteerRequest(null, 1)))
        .hasMessage("The run is FAILED: the run has ended.");
  }

  private Owner trainingInEpoch(int epoch) {
    Owner owner = journal.scenario.worker("worker-1");
    journal.scenario.running("a", owner);
    reportEpoch(owner, epoch);
    return owner;
  }

  private void reportEpoch(Owner owner, int epoch) {
    RunProgress progress =
        RunProgress.ofOneWorker("a", 1, RunProgress.Phase.TRAINING, epoch, 5, 20, 40, null, null);
    workers.onHeartbeat(TestHeartbeat.of(owner).training(progress), Instant.EPOCH);
  }

  /** Has one log line for each attempt. */
  private static final class FakeHistory implements RunService.History {
    @Override
    public MetricSource metricsOfAttempt(Run run, int attempt) {
      return metrics(run);
    }

    private final List<String> requested = new ArrayList<>();
    private boolean away;

    private LogLine line(String run, int attempt) {
      return new LogLine("worker-1", run, attempt, 1, "INFO", "run", "the end", Instant.EPOCH);
    }

    @Override
    public List<LogLine> lastLines(Run run, int attempt, int limit) {
      requested.add(run.id() + "/" + attempt + "/" + limit);
      if (away) {
        throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "test");
      }
      return List.of(line(run.id(), attempt));
    }

    @Override
    public MetricSource metrics(Run run) {
      throw new UnsupportedOperationException("not used in this test");
    }

    @Override
    public MetricSource metrics(Run run, int points) {
      throw new UnsupportedOperationException("not used in this test");
    }

    @Override
    public List<Metric.Iteration> reports(Run run) {
      throw new UnsupportedOperationException("not used in this test");
    }

    @Override
    public LogHistory logs(Run run, int limit) {
      throw new UnsupportedOperationException("not used in this test");
    }

    @Override
    public void remove(String runId) {
      throw new UnsupportedOperationException("not used in this test");
    }
  }
}
