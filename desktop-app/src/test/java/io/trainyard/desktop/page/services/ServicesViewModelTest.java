package io.trainyard.desktop.page.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServicesViewModelTest {

  @Test
  void showsStartingAndHelpingWorkers() {
    Health health =
        new Health(Health.State.UP, "master-1", "master", "1", 1, List.of(), null, null);
    WorkerView known =
        new WorkerView(
            "UP", "worker-1", "a", "cpu", 1, 1, List.of(), Instant.EPOCH, null, null, null);
    WorkerView helper =
        new WorkerView(
            "UP", "worker-3", "a", "cpu", 1, 1, List.of(), Instant.EPOCH, null, "3f2a", null);
    ClusterView cluster =
        new ClusterView("UP", "1", health, List.of(known, helper), List.of(), 0, 0);
    LocalClusterStatus box =
        new LocalClusterStatus(
            LocalClusterPhase.READY,
            "default",
            2,
            1,
            1,
            List.of(
                worker("worker-1", State.UP),
                worker("worker-2", State.STARTING),
                worker("worker-3", State.UP)),
            Map.of(),
            null,
            null,
            List.of(),
            null,
            null);

    List<ServiceSummary> workers =
        new ServicesViewModel(
                new Translations(Language.ENGLISH),
                new ClusterSnapshot(
                    cluster,
                    null,
                    List.of(
                        SampleRuns.run(
                            "3f2a", RunState.RUNNING, run -> run.put("worker", "elsewhere"))),
                    List.of(),
                    DatasetNames.NONE,
                    Instant.EPOCH,
                    ClusterSnapshot.HOST),
                box,
                OptionalDouble.empty())
            .workers();

    assertThat(workers)
        .extracting(ServiceSummary::name)
        .contains("worker-1", "worker-2", "worker-3");
    assertThat(workers)
        .extracting(ServiceSummary::word)
        .containsExactlyInAnyOrder("Idle", "Starting", "Helping");
    assertThat(workers)
        .filteredOn(worker -> worker.word().equals("Helping"))
        .singleElement()
        .satisfies(worker -> assertThat(worker.facts()).containsExactly("3f2a"));
  }

  @Test
  void theEmbeddedModeHasOnlyItsStorageAndIsWellWithoutAWorker() {
    ServicesViewModel idle = embedded(Health.State.UP);

    assertThat(idle.rows().stream().flatMap(List::stream))
        .extracting(service -> service.name() + ": " + service.word())
        .containsExactly("master-1: Up", "Storage: Up", "Worker: On demand");
    assertThat(idle.isAllWell()).isTrue();
  }

  @Test
  void aWorkerThatIsMissedIsNotOnDemand() {
    assertThat(embedded(Health.State.DEGRADED).workers()).isEmpty();
  }

  private static ServicesViewModel embedded(Health.State workers) {
    List<Health.Dependency> checks =
        Stream.of("kafka", "cassandra", "redis", "storage", "workers")
            .map(name ->
                Health.Dependency.of(
                    name, name.equals("workers") ? workers : Health.State.UP, null, null))
            .toList();
    Health health =
        new Health(workers, "master-1", "master", "1", 1, checks, null, Health.EMBEDDED);
    ClusterView view = new ClusterView("UP", "1", health, List.of(), List.of(), 0, 0);
    return new ServicesViewModel(
        new Translations(Language.ENGLISH),
        new ClusterSnapshot(
            view,
            null,
            List.of(),
            List.of(),
            DatasetNames.NONE,
            Instant.EPOCH,
            ClusterSnapshot.HOST),
        null,
        OptionalDouble.empty());
  }

  @Test
  void aLostWorkerShowsNoOldFigures() {
    Health health =
        new Health(Health.State.UP, "master-1", "master", "1", 1, List.of(), null, null);
    RunProgress run =
        RunProgress.ofOneWorker("3f2a", 1, RunProgress.Phase.TRAINING, 1, 3, 100, 300, 0.3, 2400.0);
    WorkerView lost =
        new WorkerView(
            "LOST", "worker-1", "a", "cpu", 1, 0, List.of(), Instant.EPOCH, run, null, null);
    ClusterView cluster = new ClusterView("UP", "1", health, List.of(lost), List.of(), 0, 0);

    List<ServiceSummary> workers =
        new ServicesViewModel(
                new Translations(Language.ENGLISH),
                new ClusterSnapshot(
                    cluster,
                    null,
                    List.of(),
                    List.of(),
                    DatasetNames.NONE,
                    Instant.ofEpochSecond(20),
                    ClusterSnapshot.HOST),
                null,
                OptionalDouble.empty())
            .workers();

    assertThat(workers.get(0).word()).isEqualTo("Lost");
    assertThat(workers.get(0).facts()).containsExactly("seen 20 s ago");
  }

  @Test
  void aWorkerThatStartsAgainIsNotLost() {
    Health health =
        new Health(Health.State.UP, "master-1", "master", "1", 1, List.of(), null, null);
    WorkerView lost =
        new WorkerView(
            "LOST", "worker-1", "a", "cpu", 1, 0, List.of(), Instant.EPOCH, null, null, null);
    ClusterView cluster = new ClusterView("UP", "1", health, List.of(lost), List.of(), 0, 0);

    assertThat(
            new ServicesViewModel(
                    new Translations(Language.ENGLISH),
                    new ClusterSnapshot(
                        cluster,
                        null,
                        List.of(),
                        List.of(),
                        DatasetNames.NONE,
                        Instant.EPOCH,
                        ClusterSnapshot.HOST),
                    local(worker("worker-1", State.STARTING)),
                    OptionalDouble.empty())
                .workers())
        .containsExactly(
            new ServiceSummary("worker-1", "a", StatusTone.WARNING, "Starting", List.of()));
  }

  @Test
  void namesTheComputersIfThereAreSeveral() {
    WorkerView here =
        on(new Computer("lab1", 8, 16_000_000_000L, 0.4, null, null, null, null), "worker-1");
    WorkerView there =
        on(
            new Computer("laptop", 1, 8_000_000_000L, null, null, null, null, null),
            "laptop-worker-1");

    assertThat(factsOf(List.of(here))).containsExactly(List.of("1 of 1 slot free"));
    assertThat(factsOf(List.of(here, there)))
        .containsExactlyInAnyOrder(
            List.of(
                "1 of 1 slot free", "on lab1: 8 cores, 16.0 GB", "0.4 ms to the cluster and back"),
            List.of("1 of 1 slot free", "on laptop: 1 core, 8.0 GB"));
  }

  @Test
  void namesTheThreadsThatAWorkerMayUse() {
    WorkerView worker =
        on(new Computer("lab1", 8, 16_000_000_000L, 0.4, 6, null, null, null), "worker-1");

    assertThat(factsOf(List.of(worker)))
        .containsExactly(List.of("1 of 1 slot free", "up\u00A0to\u00A06\u00A0threads"));
  }

  private static WorkerView on(Computer computer, String worker) {
    return new WorkerView(
        "UP", worker, "a", "cpu", 1, 1, List.of(), Instant.EPOCH, null, null, computer);
  }

  private static List<List<String>> factsOf(List<WorkerView> workers) {
    Health health =
        new Health(Health.State.UP, "master-1", "master", "1", 1, List.of(), null, null);
    ClusterView cluster = new ClusterView("UP", "1", health, workers, List.of(), 0, 0);
    return new ServicesViewModel(
            new Translations(Language.ENGLISH),
            new ClusterSnapshot(
                cluster,
                null,
                List.of(),
                List.of(),
                DatasetNames.NONE,
                Instant.EPOCH,
                ClusterSnapshot.HOST),
            null,
            OptionalDouble.empty())
        .workers().stream().map(ServiceSummary::facts).toList();
  }

  @Test
  void aFrozenServiceIsDownAlthoughItsProcessRuns() {
    ServiceStatus running =
        new ServiceStatus("cassandra-1", ServiceKind.CASSANDRA, 1L, "a", State.UP, null, 0, null);

    assertThat(stores(Health.State.DOWN, running)).containsExactly("cassandra-1 DANGER Down");
    assertThat(stores(Health.State.DEGRADED, running))
        .containsExactly("cassandra-1 WARNING Degraded");
    assertThat(stores(Health.State.UP, running)).containsExactly("cassandra-1 SUCCESS Up");
  }

  @Test
  void doesNotBlameEachOfSeveralProcessesForAProblemOfOne() {
    ServiceStatus first =
        new ServiceStatus(
            "cassandra-1", ServiceKind.CASSANDRA, 1L, "a", State.SILENT, null, 0, null);
    ServiceStatus second =
        new ServiceStatus("cassandra-2", ServiceKind.CASSANDRA, 2L, "b", State.UP, null, 0, null);

    assertThat(stores(Health.State.DEGRADED, first, second))
        .containsExactly("cassandra-1 DANGER Unhealthy", "cassandra-2 SUCCESS Up");
  }

  @Test
  void saysInTheLanguageOfTheWindowHowAProcessEnded() {
    ServiceStatus crashed =
        new ServiceStatus(
            "redis",
            ServiceKind.REDIS,
            null,
            "a",
            State.RESTARTING,
            "ended with exit code 3",
            1,
            3);
    ServicesViewModel model =
        new ServicesViewModel(
            new Translations(Language.GERMAN),
            new ClusterSnapshot(
                null,
                null,
                List.of(),
                List.of(),
                DatasetNames.NONE,
                Instant.EPOCH,
                ClusterSnapshot.HOST),
            local(crashed),
            OptionalDouble.empty());

    assertThat(model.stores().get(0).facts())
        .containsExactly("einmal neu gestartet", "Exit-Code 3");
  }

  @Test
  void theServicesOfASilentClusterAreUnknown() {
    Health health =
        new Health(Health.State.UP, "master-1", "master", "1", 1, List.of(), null, null);
    ClusterView cluster = new ClusterView("UP", "1", health, List.of(), List.of(), 0, 0);
    ClusterSnapshot last =
        new ClusterSnapshot(
            cluster,
            null,
            List.of(),
            List.of(),
            DatasetNames.NONE,
            Instant.EPOCH,
            ClusterSnapshot.HOST);

    assertThat(
            new ServicesViewModel(
                    new Translations(Language.ENGLISH), last, null, OptionalDouble.empty())
                .unknownRows()
                .get(0))
        .containsExactly(
            new ServiceSummary("master-1", "", StatusTone.NEUTRAL, "Unknown", List.of()));
  }

  /** Name, tone and word of each store, while the master reports this state of Cassandra. */
  private static List<String> stores(Health.State cassandra, ServiceStatus... services) {
    Health.Dependency dependency = Health.Dependency.of("cassandra", cassandra, null, null);
    Health health =
        new Health(cassandra, "master-1", "master", "1", 1, List.of(dependency), null, null);
    ClusterView cluster = new ClusterView("UP", "1", health, List.of(), List.of(), 0, 0);
    return new ServicesViewModel(
            new Translations(Language.ENGLISH),
            new ClusterSnapshot(
                cluster,
                null,
                List.of(),
                List.of(),
                DatasetNames.NONE,
                Instant.EPOCH,
                ClusterSnapshot.HOST),
            local(services),
            OptionalDouble.empty())
        .stores().stream()
            .map(store -> store.name() + " " + store.tone() + " " + store.word())
            .toList();
  }

  private static LocalClusterStatus local(ServiceStatus... services) {
    return new LocalClusterStatus(
        LocalClusterPhase.READY,
        "default",
        2,
        1,
        1,
        List.of(services),
        Map.of(),
        null,
        null,
        List.of(),
        null,
        null);
  }

  private static ServiceStatus worker(String name, State state) {
    return new ServiceStatus(name, ServiceKind.WORKER, 1L, "a", state, null, 0, null);
  }
}
