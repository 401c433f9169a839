package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.ServiceOutage;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Brokers are killed or frozen while users submit runs and a run trains. */
@Tag("fault")
class BrokerLossIT extends FaultTest {
  private static final int SUBMISSIONS = 20;
  private static final TaskRequest SHORT_TASK = FaultTasks.brief();
  private static final Duration MINUTE = Duration.ofSeconds(60);

  @Test
  void noRunIsLostWhenABrokerIsKilled() throws InterruptedException {
    whileSubmitting("broker killed", () -> cluster.processes().kill(broker(false)));
  }

  @Test
  void noRunIsLostWhenTheControllerIsKilled() throws InterruptedException {
    whileSubmitting("controller killed", () -> cluster.processes().kill(broker(true)));
  }

  @Test
  void noRunIsLostWhenABrokerIsFrozen() throws InterruptedException {
    whileSubmitting(
        "broker frozen",
        () -> {
          long moment = FaultMeasurement.now();
          try (ClusterProcesses.Frozen frozen = cluster.processes().freeze(broker(true))) {
            FaultMeasurement.awaitElapsed(moment, MINUTE);
          }
        });
  }

  @Test
  void submissionsAreRejectedWithoutAMajorityOfBrokersAndWorkAgainAfterwards() {
    FaultMeasurement measurement = new FaultMeasurement("two brokers killed");
    String watched = submit(FaultTasks.endless());
    cluster.awaitCheckpoint(watched);
    String key = "quorum-" + System.nanoTime();
    HttpRequest.Builder submission = submission(key);
    try (ServiceOutage outage = new ServiceOutage(cluster.cluster().home())) {
      outage.kill("kafka-1", "kafka-3");
      long sent = FaultMeasurement.now();
      HttpResponse<String> rejected = cluster.cluster().send(submission);
      measurement.print("rejected after", FaultMeasurement.since(sent), Duration.ofSeconds(10));
      assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(503);
      assertThat(rejected.body()).contains(ErrorCode.OUTCOME_UNKNOWN.name());
    }
    long back = FaultMeasurement.now();
    String run = submitUntilAccepted(SHORT_TASK, key);
    measurement.print(
        "accepted with the same key after", FaultMeasurement.since(back), Duration.ofSeconds(30));
    assertThat(cluster.awaitEnd(run).state()).isEqualTo(RunState.SUCCEEDED);
    BrokerControl.awaitAllReplicas(cluster);
    measurement.print(
        "all partitions are replicated after, ms", FaultMeasurement.since(back).toMillis());
    cluster.finishAfterEpoch(watched);
    assertNeverLost(watched);
  }

  private String broker(boolean controller) {
    KafkaStatus kafka = cluster.client().cluster().kafkaStatus();
    int active = Objects.requireNonNull(kafka.controller());
    return kafka.brokers().stream()
        .filter(broker -> (broker.id() == active) == controller)
        .map(broker -> "kafka-" + broker.id())
        .findFirst()
        .orElseThrow();
  }

  private void whileSubmitting(String name, Runnable fault) throws InterruptedException {
    FaultMeasurement measurement = new FaultMeasurement(name);
    String watched = submit(FaultTasks.endless());
    String owner = Objects.requireNonNull(cluster.awaitCheckpoint(watched).worker());
    String salt = name + System.nanoTime() + "-";
    List<String> keys = IntStream.range(0, SUBMISSIONS).mapToObj(i -> salt + i).toList();
    Map<String, String> accepted = new ConcurrentHashMap<>();
    try (RecordingStreamListener stream = new RecordingStreamListener(cluster.client(), watched)) {
      ExecutorService users = Executors.newFixedThreadPool(2);
      keys.forEach(
          key -> users.execute(() -> accepted.put(key, submitUntilAccepted(SHORT_TASK, key))));
      await().atMost(FaultTestCluster.TIMEOUT).until(() -> accepted.size() >= 3);
      long moment = FaultMeasurement.now();
      fault.run();
      users.shutdown();
      assertThat(users.awaitTermination(4, TimeUnit.MINUTES)).isTrue();
      measurement.print(
          "all 20 submissions are accepted after, ms", FaultMeasurement.since(moment).toMillis());
      BrokerControl.awaitAllReplicas(cluster);
      measurement.print(
          "all partitions are replicated after, ms", FaultMeasurement.since(moment).toMillis());

      assertThat(accepted.values()).hasSize(SUBMISSIONS).doesNotHaveDuplicates();
      keys.forEach(key -> assertThat(submit(SHORT_TASK, key)).isEqualTo(accepted.get(key)));
      // At its full speed, the watched run would take the processor from these.
      try (SlowedProcess slow = new SlowedProcess(cluster.processes(), owner)) {
        accepted.values().forEach(this::assertNeverLost);
      }
      cluster.finishAfterEpoch(watched);
      assertNeverLost(watched);
      new ClusterInvariants(cluster).checkStream(stream, watched);
      measurement.print("gaps reported by the event stream", stream.gaps());
    }
  }

  /** A request that is not repeated, unlike those of the client. */
  private HttpRequest.Builder submission(String key) {
    return cluster
        .cluster()
        .request("/send_task/mlp")
        .header("Content-Type", "application/json")
        .header("Idempotency-Key", key)
        .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(SHORT_TASK)));
  }

  private void assertNeverLost(String run) {
    RunView end = cluster.awaitEnd(run);
    assertThat(end.state()).as(end.reason()).isEqualTo(RunState.SUCCEEDED);
    assertThat(end.attempts())
        .as("attempts of %s", run)
        .noneMatch(attempt -> attempt.outcome().equals("LOST"));
  }
}
