package io.trainyard.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MasterReportTest {
  private final ServiceStatus kafka = up("kafka-1", ServiceKind.KAFKA);
  private final ServiceStatus first = up("worker-1", ServiceKind.WORKER);
  private final LocalClusterStatus status =
      new LocalClusterStatus(
          LocalClusterPhase.READY,
          "default",
          2,
          1,
          1,
          List.of(kafka, first),
          Map.of(),
          null,
          null,
          List.of(),
          null,
          null);

  @Test
  void aLostWorkerIsNeitherUpNorAtWorkAndRunsHaveTheirNames() {
    MasterReport report = report(Health.State.UP);

    assertThat(report.state(status, first)).isEqualTo("LOST");
    assertThat(report.activities()).containsExactly("  worker-2 helps with mnist-cnn-3");
    assertThat(report.problems())
        .containsExactly(
            "The cluster is DEGRADED:", "  worker-1: It is not responding, and gets no runs.");
  }

  @Test
  void aBrokerThatHangsIsDownAlthoughItsProcessExists() {
    MasterReport report = report(Health.State.DOWN);

    assertThat(report.state(status, kafka)).isEqualTo("DOWN");
    assertThat(report.state(status, first)).isEqualTo("UP");
    assertThat(report.problems()).containsExactly("The cluster is DOWN:", "  kafka: why");
  }

  @Test
  void manyWorkersShareALine() {
    MasterReport report =
        report(
            Health.State.UP,
            IntStream.range(0, 13).mapToObj(i -> helper("w" + i, i < 9 ? "UP" : "LOST")).toList());

    assertThat(report.activities())
        .containsExactly("  Each of w0, w1, w2 and 6 others helps with mnist-cnn-3");
    assertThat(report.problems()).hasSize(2);
  }

  private static MasterReport report(Health.State kafka) {
    return report(kafka, List.of(helper("worker-1", "LOST"), helper("worker-2", "UP")));
  }

  private static MasterReport report(Health.State kafka, List<WorkerView> workers) {
    Health health =
        new Health(
            kafka,
            "master",
            "master",
            "1",
            1,
            List.of(Health.Dependency.of("kafka", kafka, null, "why")),
            null,
            null);
    return new MasterReport(
        new ClusterView(kafka.name(), "1", health, workers, List.of(), 0, 1),
        Map.of("3f2a", "mnist-cnn-3"),
        List.of());
  }

  private static WorkerView helper(String id, String state) {
    return new WorkerView(state, id, "a", "cpu", 1, 1, List.of(), null, null, "3f2a", null);
  }

  private static ServiceStatus up(String name, ServiceKind kind) {
    return new ServiceStatus(name, kind, 1L, "a", ServiceStatus.State.UP, null, 0, null);
  }
}
