package io.trainyard.faults;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.OwnCluster;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.WorkerCountChange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One of two workers is killed while they share the jobs of encoding or of folds. The workers of
 * the shared cluster hold no data in memory, which folds need. Each worker stands for a computer
 * with one core, so the second helps unasked.
 */
@OwnCluster(HelperCluster.NAME)
@Tag("fault")
@Tag("helpers")
class JobLossIT extends FaultTest {
  private static @Nullable ReferenceRun folds;
  private static FaultTestCluster ownCluster;

  /** Nobody restarts it, so it cannot take up its own claims again. */
  private UnsupervisedNode helper;

  /** Of two free workers, the one with the first name gets a run. */
  enum Victim {
    OWNER("worker-1"),
    HELPER("worker-z");

    private final String worker;

    Victim(String worker) {
      this.worker = worker;
    }
  }

  JobLossIT() {
    super(ownCluster);
  }

  @BeforeAll
  static void startCluster() {
    ownCluster = new FaultTestCluster(HelperCluster.withThreads(1));
  }

  @BeforeEach
  void startHelper() {
    String name = Victim.HELPER.worker;
    String ownCores = UnsupervisedNode.folder(cluster, name).resolve("threads").toString();
    helper = UnsupervisedNode.worker(cluster, name, Map.of("TRAINYARD_THREADS_FILE", ownCores));
  }

  @AfterEach
  void stopHelper() {
    helper.close();
  }

  /** All kinds of data share their jobs in the same way. */
  @ParameterizedTest
  @CsvSource({"PICTURES, OWNER", "RECORDINGS, HELPER"})
  void killDuringEncodingCostsNoStoredJob(EncodedItems data, Victim victim) throws IOException {
    data.storeIn(cluster.cluster());
    EmbeddingRows embeddings = cluster.embeddings();
    String model = cluster.undisturbedModel(data.task());
    embeddings.deleteAll();
    String run = submitToOwner(data.task());
    await("both workers have stored embeddings")
        .atMost(FaultTestCluster.TIMEOUT)
        .until(
            () -> embeddings.all().stream().map(EmbeddingRows.Result::worker).distinct().count(),
            workers -> workers == 2);

    kill(victim);
    List<EmbeddingRows.Result> stored = embeddings.all();

    assertThat(itemsOf(stored)).as("items encoded before the kill").isLessThan(data.items());
    assertSameModel(model, run, victim);
    assertThat(embeddings.all()).as("no stored job is done again").containsAll(stored);
    assertThat(itemsOf(embeddings.all())).isEqualTo(data.items());
    new FaultMeasurement(victim + " killed while it encodes " + data)
        .print("items kept", itemsOf(stored) + " of " + data.items());
  }

  @ParameterizedTest
  @EnumSource
  void killDuringFoldsCostsNothingBeforeTheCheckpoint(Victim victim) {
    String model = folds().model();
    String run = submitToOwner(folds().task());
    try (RecordingStreamListener stream = new RecordingStreamListener(cluster.client(), run)) {
      RunView before = awaitBothBeyondACheckpoint(run);
      assertThat(before.state()).as("state before the kill").isEqualTo(RunState.RUNNING);

      kill(victim);
      Instant killed = Instant.now();

      RunView end = assertSameModel(model, run, victim);
      long epochsLeft = cluster.epochs(run).stream().filter(e -> e.at().isAfter(killed)).count();
      assertThat(epochsLeft).as("epochs that ended after the kill").isGreaterThan(1);
      assertContinued(victim, before, end);
      new ClusterInvariants(cluster).checkStream(stream, run);
      new FaultMeasurement(victim + " killed during folds").print("epochs left", epochsLeft);
    }
  }

  /** A worker reports its free slot only after the end of its last run. */
  private String submitToOwner(TaskRequest task) {
    await("both workers are free")
        .atMost(FaultTestCluster.TIMEOUT)
        .until(() ->
            cluster.workersUp().stream().filter(worker -> worker.freeSlots() > 0).count() == 2);
    return submit(task);
  }

  /** Long enough for several segments after the first checkpoint, which is taken after 10 s. */
  private ReferenceRun folds() {
    if (folds == null) {
      folds = ReferenceRun.lasting(Duration.ofSeconds(12), 14, JobLossIT::foldsOf, cluster.runs());
    }
    return folds;
  }

  private static TaskRequest foldsOf(int epochs) {
    Map<String, Object> settings = Map.of("folds", 5, "units", List.of(24), "keep", "best");
    return new TaskRequest(
        SmallDigitsDataset.NAME, epochs, 16, 0.001, 7L, null, null, null, null, settings);
  }

  /** At their full speed, most of the run would be over by then. */
  private RunView awaitBothBeyondACheckpoint(String run) {
    try (SlowedProcess owner = new SlowedProcess(cluster.processes(), Victim.OWNER.worker);
        SlowedProcess other = helper.slowDown()) {
      return cluster.awaitRun(
          run,
          view -> view.state().isTerminal() || bothTrainBeyondACheckpoint(view),
          FaultTestCluster.TIMEOUT);
    }
  }

  private static void assertContinued(Victim victim, RunView before, RunView end) {
    RunResult result = requireNonNull(end.result());
    if (victim == Victim.OWNER) {
      assertThat(end.attempts().get(1).resumedFrom())
          .isBetween(FaultTestCluster.checkpointIteration(before), result.lastIteration() - 1);
    } else {
      assertThat(result.workers()).extracting(WorkerCountChange::workers).endsWith(2, 1);
    }
  }

  private static boolean bothTrainBeyondACheckpoint(RunView run) {
    RunProgress progress = run.progress();
    return run.checkpoint() != null
        && progress != null
        && progress.iteration() > run.checkpoint().iteration()
        && progress.workers() != null
        && progress.workers().speeds().size() == 2;
  }

  private void kill(Victim victim) {
    if (victim == Victim.OWNER) {
      cluster.processes().kill(victim.worker);
    } else {
      helper.kill();
    }
  }

  /** The id of a model is the hash of its file, with all weights and the calibration. */
  private RunView assertSameModel(String model, String run, Victim victim) {
    RunView end = cluster.awaitEnd(run);
    assertThat(end.state()).as(end.reason()).isEqualTo(RunState.SUCCEEDED);
    assertThat(end.attempts().get(0).worker()).isEqualTo(Victim.OWNER.worker);
    assertThat(end.attempts())
        .extracting(AttemptView::outcome)
        .containsExactlyElementsOf(
            victim == Victim.OWNER ? List.of("LOST", "SUCCEEDED") : List.of("SUCCEEDED"));
    assertThat(FaultTestCluster.modelOf(end)).as("hash of the model").isEqualTo(model);
    return end;
  }

  private static int itemsOf(List<EmbeddingRows.Result> results) {
    return results.stream().mapToInt(result -> result.job().items()).sum();
  }
}
