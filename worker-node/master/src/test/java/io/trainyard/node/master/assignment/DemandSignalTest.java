package io.trainyard.node.master.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.node.health.HealthChecks;
import io.trainyard.node.master.ManualTimer;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.search.SearchScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class DemandSignalTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);

  private final ManualTimer timer = new ManualTimer();
  private final AtomicLong uploads = new AtomicLong();
  private final RunScenario journal = new RunScenario();
  private Path file;
  private DemandSignal demand;

  @BeforeEach
  void start(@TempDir Path folder) {
    file = folder.resolve("master/demand");
    assertThat(folder.resolve("master").toFile().mkdir()).isTrue();
    demand = new DemandSignal(Optional.of(file), uploads::get, timer);
  }

  private boolean wantsWorkerAfter(Duration time, int workersUp) {
    timer.pass(time);
    demand.update(journal.registry(), workersUp);
    return Files.exists(file);
  }

  private boolean wantsWorker() {
    return wantsWorkerAfter(MOMENT, 0);
  }

  @Test
  void aRunNeedsAWorkerFromItsSubmissionToItsEnd() {
    Owner owner = journal.worker("worker-1");
    journal.submitted("queued");
    assertThat(wantsWorker()).isTrue();
    journal.then(new CancelRequested("queued", null, null));
    assertThat(wantsWorker()).isFalse();

    journal.running("run", owner);
    assertThat(wantsWorker()).isTrue();
    journal.then(new Succeeded("run", 1, owner, RunScenario.result()));
    assertThat(wantsWorker()).isFalse();
  }

  @Test
  void aSearchWithoutTrialsNeedsAWorkerUnlessItIsPaused() {
    journal.then(
        new SearchSubmitted("s", SearchScenario.spec(SearchMethod.RANDOM, 5), "hash", null));
    assertThat(wantsWorker()).isTrue();

    journal.then(new SearchControlled("s", SearchAction.PAUSE));
    assertThat(wantsWorker()).isFalse();
  }

  @Test
  void anUploadAsksForAWorkerForAWhile() {
    uploads.incrementAndGet();

    assertThat(wantsWorker()).isTrue();
    assertThat(wantsWorkerAfter(DemandSignal.AFTER_UPLOAD.minus(MOMENT), 0)).isTrue();
    assertThat(wantsWorker()).isFalse();
  }

  @Test
  void deletesTheFileOfAnEarlierMaster() throws IOException {
    Files.createFile(file);

    assertThat(wantsWorker()).isFalse();
  }

  @Test
  void writesTheFileOnceThatIsPossible() throws IOException {
    Path folder = Objects.requireNonNull(file.getParent());
    Files.delete(folder);
    journal.submitted("run");
    assertThat(wantsWorker()).isFalse();

    Files.createDirectory(folder);

    assertThat(wantsWorker()).isTrue();
  }

  @Test
  void theHealthMissesAWorkerOnlyAfterAMinuteOfDemand() throws Exception {
    wantsWorkerAfter(Duration.ofHours(1), 0);
    assertThat(healthWithoutWorkers(demand)).isEqualTo(Health.State.UP);
    journal.submitted("run");
    wantsWorkerAfter(DemandSignal.START_TIME, 0);
    assertThat(healthWithoutWorkers(demand)).isEqualTo(Health.State.UP);
    wantsWorkerAfter(MOMENT, 0);
    assertThat(healthWithoutWorkers(demand)).isEqualTo(Health.State.DEGRADED);

    wantsWorkerAfter(MOMENT, 1);
    wantsWorkerAfter(MOMENT, 0);
    assertThat(healthWithoutWorkers(demand)).isEqualTo(Health.State.UP);
  }

  @Test
  void aClusterMissesItsWorkersAtOnce() throws Exception {
    assertThat(healthWithoutWorkers(new DemandSignal(Optional.empty(), uploads::get, timer)))
        .isEqualTo(Health.State.DEGRADED);
  }

  private static Health.State healthWithoutWorkers(DemandSignal demand) throws Exception {
    return HealthChecks.workers(() -> 0, () -> 0, demand::isMetInTime).probe().call().status();
  }
}
