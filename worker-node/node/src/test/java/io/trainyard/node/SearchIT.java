package io.trainyard.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.master.InMemoryDatasets;
import io.trainyard.node.master.MasterCore;
import io.trainyard.node.master.MasterDependencies;
import io.trainyard.node.master.SearchService;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.messaging.HeartbeatReader;
import io.trainyard.node.messaging.LogJournal;
import io.trainyard.node.messaging.RecordSender;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.time.SystemScheduler;
import io.trainyard.node.worker.Worker;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.testing.ClosedPort;
import io.trainyard.store.testing.TestStores;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A search with real masters and workers on a real log; only the training is simulated. */
class SearchIT {
  private static final Duration SOON = Duration.ofMinutes(3);

  @AutoClose private final TestStores stores = TestStores.embedded();
  private final RecordLog log = stores.stores().log();

  @Test
  void aSearchGoesOnWithANewMasterAndEndsWithItsBestModelLabelled() throws Exception {
    try (LogJournal journal = new LogJournal(log)) {
      journal.start().get(SOON.toSeconds(), TimeUnit.SECONDS);
      SearchService searches =
          new SearchService(
              journal,
              new InMemoryDatasets(),
              new FakeResources().settings(),
              (run, registry) -> StateExplanation.of(run),
              run -> {},
              (script, _) -> script,
              Clock.systemUTC());
      try (TestWorker one = new TestWorker("worker-1", log);
          TestWorker two = new TestWorker("worker-2", log)) {
        String search;
        try (TestMaster first = new TestMaster("master-1", log)) {
          search = searches.submit(request(), "key", null).searchId();
          await().atMost(SOON).until(() -> searches.find(search).submittedTrials() >= 3);
        }
        try (TestMaster second = new TestMaster("master-2", log)) {
          await().atMost(SOON).until(() -> searches.find(search).endedAt() != null);
        }
        check(searches.find(search));
      }
    }
  }

  private static SearchRequest request() {
    TaskRequest run =
        new TaskRequest(null, 9, null, null, null, null, "Digits", null, null, Map.of());
    return new SearchRequest(
        "mlp", Map.of("learningRate", "0.0001..0.01"), 10, null, null, run, null);
  }

  private static void check(SearchView ended) {
    assertThat(ended.state()).isEqualTo(SearchState.FINISHED);
    assertThat(ended.submittedTrials()).isEqualTo(10);
    assertThat(ended.label()).isEqualTo("best-digits");
    assertThat(ended.bestRunId())
        .isEqualTo(
            ended.trials().stream()
                .filter(trial -> trial.state() == RunState.SUCCEEDED)
                .max(Comparator.comparing(TrialView::validationAccuracy))
                .orElseThrow()
                .runId());
    assertThat(ended.trials())
        .filteredOn(trial -> trial.state() == RunState.CANCELLED)
        .isNotEmpty()
        .allMatch(trial -> trial.reason().startsWith("was stopped by its search"));
  }

  /** The logic of a master on its own thread. */
  private static final class TestMaster implements AutoCloseable {
    private static final int TICK_MILLIS = 50;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final SystemScheduler timer = new SystemScheduler("master-timer");
    private final LogJournal journal;
    private final RecordSender sender;
    private final HeartbeatReader heartbeats;

    TestMaster(String id, RecordLog log) throws Exception {
      journal = new LogJournal(log);
      journal.start().get(SOON.toSeconds(), TimeUnit.SECONDS);
      sender = new RecordSender(log, id, Duration.ofSeconds(8));
      MasterCore core = new MasterCore(id, dependencies());
      journal.listen((entry, decision, registry) ->
          thread.execute(() -> core.onJournalEntry(entry, decision, registry)));
      heartbeats =
          new HeartbeatReader(
              log, (heartbeat, at) -> thread.execute(() -> core.onHeartbeat(heartbeat, at)));
      heartbeats.start();
      var _ =
          thread.scheduleWithFixedDelay(
              core::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private MasterDependencies dependencies() {
      return new MasterDependencies(
          journal,
          timer,
          (partition, task) ->
              sender.send(new Partition(Topics.TASKS, partition), task.runId(), task),
          (master, number, offset) ->
              sender.send(
                  Partition.HEARTBEATS,
                  master,
                  new Heartbeat.Probe(master, number, offset, Instant.now())),
          ref -> new DatasetReadiness.Answer.Ready("dataset", List.of()),
          (run, encoder) -> new WeightsReadiness.Answer.Ready(),
          () -> 0,
          () -> false);
    }

    @Override
    public void close() {
      heartbeats.close();
      journal.close();
      thread.shutdownNow();
      sender.close();
      timer.close();
    }
  }

  /** A worker with a simulated training. */
  private static final class TestWorker implements AutoCloseable {
    private final LogJournal journal;
    private final TimedTrainingBackend backend = new TimedTrainingBackend();
    private final Worker worker;

    TestWorker(String id, RecordLog log) throws Exception {
      journal = new LogJournal(log);
      journal.start().get(SOON.toSeconds(), TimeUnit.SECONDS);
      worker =
          Worker.announce(
              id,
              "http://" + ClosedPort.ADDRESS,
              Optional.empty(),
              () -> null,
              log,
              journal,
              backend,
              Clock.systemUTC(),
              why -> {
                throw new AssertionError(why);
              },
              new SimpleMeterRegistry());
      worker.start();
      worker.open();
    }

    @Override
    public void close() {
      worker.close();
      backend.close();
      journal.close();
    }
  }
}
