package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Checks the invariants I1 to I8 of docs/contribute/fault-tests.md after a fault when all runs have
 * ended.
 */
final class ClusterInvariants {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  private final FaultTestCluster cluster;

  ClusterInvariants(FaultTestCluster cluster) {
    this.cluster = cluster;
  }

  /** Checks these runs, which were accepted and have ended, and then the cluster. */
  void check(Collection<String> accepted) {
    accepted.forEach(this::checkRun);
    cluster.awaitIdle();
    checkCluster();
  }

  private void checkRun(String id) {
    Run run = cluster.journal().run(id);
    RunView shown = cluster.runs().find(id);
    assertThat(cluster.journal().countEnds(id)).as("I1: number of ends of %s", id).isEqualTo(1);
    assertThat(shown.state()).as("I2: state of %s", id).isEqualTo(run.state());
    await("I3: metrics of " + id)
        .atMost(TIMEOUT)
        .untilAsserted(() -> checkMetrics(run, cluster.runs().metrics(id).metrics()));
    verifyBlob(run);
    cluster.journal().resumptions(id).forEach(ClusterInvariants::checkResumption);
    assertThat(shown.reason()).as("I7: reason of %s", id).isNotBlank();
  }

  /** I3: only metrics that count are stored, each iteration once and every epoch. */
  private static void checkMetrics(Run run, List<Metric> points) {
    Counting counting = run.counting();
    assertThat(points).allMatch(point -> counting.metric(point.attempt(), point.iteration()));
    List<Integer> epochs =
        points.stream().filter(point -> point instanceof Metric.Epoch).map(Metric::epoch).toList();
    assertThat(epochs).doesNotHaveDuplicates().isSorted();
    assertThat(points.stream().filter(point -> point instanceof Metric.Iteration))
        .extracting(Metric::iteration)
        .doesNotHaveDuplicates()
        .isSorted();
    if (run.phase() instanceof RunPhase.Succeeded succeeded) {
      assertThat(epochs).hasSize(succeeded.result().epochs());
    }
  }

  /** I4: the model or checkpoint is stored, and its hash is right. */
  private void verifyBlob(Run run) {
    if (run.phase() instanceof RunPhase.Succeeded succeeded) {
      cluster.blobs().verify(succeeded.result().modelId());
    } else {
      run.resumeCheckpoint().map(Checkpoint::blobId).ifPresent(cluster.blobs()::verify);
    }
  }

  /** I5: without damaged data, a run resumes from its newest checkpoint. */
  private static void checkResumption(JournalObserver.Resumption resumption) {
    assertThat(resumption.resumedFrom())
        .as("I5: %s", resumption)
        .isGreaterThanOrEqualTo(resumption.saved());
  }

  /** I6: a stream without a reported gap has sent each metric that counts exactly once. */
  void checkStream(RecordingStreamListener stream, String id) {
    assertThat(stream.awaitEnd()).as("the stream of %s ends after the run", id).isTrue();
    if (stream.gaps() > 0) {
      return;
    }
    List<String> streamed =
        stream.points().stream()
            .filter(p -> cluster.journal().run(id).counting().metric(p.attempt(), p.iteration()))
            .map(ClusterInvariants::name)
            .toList();
    await("I6: streamed metrics of " + id)
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(streamed).containsExactlyInAnyOrderElementsOf(storedMetrics(id)));
  }

  private List<String> storedMetrics(String id) {
    return cluster.runs().metrics(id).metrics().stream().map(ClusterInvariants::name).toList();
  }

  private static String name(Metric point) {
    return point.getClass().getSimpleName()
        + " of attempt "
        + point.attempt()
        + " after iteration "
        + point.iteration();
  }

  /** I7 and I8: all runs have ended, and no files, threads or memory are left over. */
  private void checkCluster() {
    await("I8: temporary files")
        .atMost(TIMEOUT)
        // Services create and delete files during the search.
        .ignoreExceptionsInstanceOf(UncheckedIOException.class)
        .untilAsserted(() -> assertThat(stagedFiles()).isEmpty());
    ResourceUsage usage = new ResourceUsage();
    await("I8: threads and heap")
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(INTERVAL)
        .untilAsserted(() -> {
          usage.update(cluster);
          usage.checkAgainst(cluster.baseLine());
        });
    assertThat(cluster.client().runs().list(RunQuery.all(500)).runs())
        .as("I7: every run has ended or is paused")
        .allMatch(run -> run.state().isTerminal() || run.state() == RunState.PAUSED);
  }

  private List<Path> stagedFiles() {
    try {
      List<Path> files = new ArrayList<>();
      // The master replaces the files of its monitor meanwhile, on which Files.walk would fail.
      FileTree.forEachFile(cluster.cluster().dataFolder(), (file, bytes) -> files.add(file));
      return files.stream().filter(file -> file.toString().contains("staging")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
