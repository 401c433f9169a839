package io.trainyard.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.Health.Dependency;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ServiceProblemsTest {
  private static final Dependency REDIS_UP =
      new Dependency("redis", Health.State.UP, 1.0, null, List.of());
  private static final Dependency REDIS_DOWN =
      new Dependency(
          "redis",
          Health.State.DOWN,
          null,
          "Redis is down.",
          List.of(CodedReason.of(ReasonCode.REDIS_DOWN)));

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void thereIsNoneWhileEverythingIsUp() throws Exception {
    assertThat(problems(REDIS_UP, worker("worker-1", "UP"))).isEmpty();
  }

  @Test
  void saysWhatTheOutageOfAServiceMeansForRuns() throws Exception {
    assertThat(problems(REDIS_DOWN, worker("worker-1", "UP")))
        .containsExactly(
            "Problem mit Redis",
            "Redis antwortet nicht. Läufe gehen weiter; sie lesen ihre Daten aus Cassandra, etwas"
                + " langsamer.");
  }

  @Test
  void namesAllLostWorkersInOneBox() throws Exception {
    assertThat(
            problems(
                REDIS_UP,
                worker("worker-1", "LOST"),
                worker("worker-2", "UP"),
                worker("worker-3", "LOST")))
        .containsExactly(
            "Problem mit worker-1, worker-3",
            "Diese Worker antworten nicht. Andere Worker setzen die Läufe fort.");
  }

  @Test
  void leavesTheLossOfAllWorkersToTheCluster() throws Exception {
    Dependency none = Dependency.of("workers", Health.State.DEGRADED, null, "No worker.");
    assertThat(problems(none, worker("worker-1", "LOST")))
        .containsExactly("Problem mit den Workern", "No worker.");
  }

  /** Titles and texts of the boxes. */
  private static List<String> problems(Dependency service, WorkerView... workers) throws Exception {
    Health health =
        new Health(
            Health.State.DEGRADED, "master-1", "master", "1", 1, List.of(service), null, null);
    ClusterView cluster = new ClusterView("UP", "1", health, List.of(workers), List.of(), 0, 0);
    return WindowThread.get(() ->
        ServiceProblems.detailed(new Translations(Language.GERMAN), cluster).stream()
            .map(ServiceProblems.Entry::box)
            .flatMap(box -> box.getChildren().stream())
            .flatMap(node -> node instanceof Label label ? Stream.of(label) : Stream.empty())
            .map(Label::getText)
            .toList());
  }

  private static WorkerView worker(String id, String status) {
    return new WorkerView(status, id, "a", "cpu", 1, 1, List.of(), Instant.EPOCH, null, null, null);
  }
}
