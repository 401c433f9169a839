package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Kills a worker and brokers of a full local cluster. */
@OwnCluster(OwnCluster.SHARED_FULL)
@Tag("fault")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FullClusterIT {
  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);

  @SuppressWarnings("NullAway.Init")
  private static TestCluster cluster;

  @BeforeAll
  static void start() {
    cluster = TestCluster.sharedFull();
    cluster.storeSyntheticDigits();
    await().atMost(RECOVERY_TIMEOUT).until(() -> partitionsOf("worker-2").size() == 32);
  }

  /** The next test class uses the same cluster. */
  @AfterAll
  static void awaitRecovery() {
    await().atMost(RECOVERY_TIMEOUT).until(FullClusterIT::isHealthy);
  }

  private static boolean isHealthy() {
    return cluster.getJson("/health").path("status").asText().equals("UP");
  }

  @Test
  @Order(1)
  void aRestartedWorkerKeepsItsPartitionsWithoutARebalance() {
    List<Integer> first = partitionsOf("worker-1");
    List<Integer> second = partitionsOf("worker-2");
    long rebalances = rebalances();
    long assignments = countLogLines("worker-2", "reads 32 of 64");
    assertThat(rebalances).as("rebalances in the logs of the brokers").isPositive();

    try (ServiceOutage outage = new ServiceOutage(cluster.home())) {
      ProcessHandle killed = worker(outage);
      killed.destroyForcibly();
      killed.onExit().join();
      await().atMost(RECOVERY_TIMEOUT).until(() -> worker(outage).pid() != killed.pid());
      await()
          .atMost(RECOVERY_TIMEOUT)
          .untilAsserted(() ->
              assertThat(countLogLines("worker-2", "reads 32 of 64"))
                  .as(() -> "assignments in this log:\n" + log("worker-2"))
                  .isEqualTo(assignments + 1));
    }

    await().atMost(RECOVERY_TIMEOUT).until(() -> partitionsOf("worker-2").equals(second));
    assertThat(partitionsOf("worker-1")).isEqualTo(first);
    assertThat(rebalances()).isEqualTo(rebalances);
    assertThat(first).hasSize(32).doesNotContainAnyElementsOf(second);
  }

  @Test
  @Order(2)
  void submissionsAreRejectedWithoutAMajorityOfBrokersAndAcceptedAfterwards() {
    String key = "quorum-" + System.nanoTime();
    String run;
    try (ServiceOutage outage = new ServiceOutage(cluster.home())) {
      outage.kill("kafka-1", "kafka-3");

      HttpResponse<String> submission = cluster.send(submit(key));
      run = TestCluster.json(submission).path("runId").asText();
      assertRejected(submission);
      assertThat(TestCluster.json(submission).path("code").asText()).isEqualTo("OUTCOME_UNKNOWN");
      assertThat(TestCluster.json(submission).path("detail").asText())
          .contains("the outcome is unknown: ask again with the same Idempotency-Key")
          .contains(run);
      assertThat(run).matches("[0-9a-f]{16}");
      awaitKafkaDown("nothing can be written", "gives no answer");

      outage.kill("kafka-2");
      awaitKafkaDown("gives no answer");
    }
    await().atMost(RECOVERY_TIMEOUT).until(() -> cluster.send(submit(key)).statusCode() == 202);
    assertThat(TestCluster.json(cluster.send(submit(key))).path("runId").asText()).isEqualTo(run);
    assertThat(cluster.getJson("/api/v1/runs").path("runs").findValuesAsText("runId"))
        .containsOnlyOnce(run);
    await()
        .atMost(RECOVERY_TIMEOUT)
        .until(() -> cluster.get("/kafka-status").body().contains("\"UP\""));
    cluster.cancel(run);
  }

  /** Kafka is reported as slow before it is DOWN. */
  private static void awaitKafkaDown(String... why) {
    await().atMost(RECOVERY_TIMEOUT).untilAsserted(() -> assertKafkaDown(why));
  }

  private static void assertKafkaDown(String... why) {
    HttpResponse<String> status = cluster.send(cluster.request("/kafka-status").GET());
    assertThat(status.statusCode()).as(status.body()).isEqualTo(503);
    assertThat(TestCluster.json(status).path("status").asText()).isEqualTo("DOWN");
    assertThat(TestCluster.json(status).path("why").asText()).containsAnyOf(why);

    HttpResponse<String> health = cluster.send(cluster.request("/health").GET());
    assertThat(health.statusCode()).as(health.body()).isEqualTo(503);
    JsonNode kafka = TestCluster.json(health).path("dependencies").path(0);
    assertThat(kafka.path("name").asText()).isEqualTo("kafka");
    assertThat(kafka.path("status").asText()).isEqualTo("DOWN");
    assertThat(kafka.path("why").asText()).contains("Nothing can be submitted");
  }

  private static void assertRejected(HttpResponse<String> submission) {
    assertThat(submission.statusCode()).as(submission.body()).isEqualTo(503);
    assertThat(submission.headers().firstValue("Content-Type"))
        .hasValue("application/problem+json");
  }

  private static HttpRequest.Builder submit(String key) {
    byte[] body = Json.bytes(Map.of("dataset", "synthetic-digits", "epochs", 1));
    return cluster
        .request("/send_task/mlp")
        .header("Content-Type", "application/json")
        .header("Idempotency-Key", key)
        .POST(HttpRequest.BodyPublishers.ofByteArray(body));
  }

  private static ProcessHandle worker(ServiceOutage outage) {
    return outage.status().services().stream()
        .filter(service -> service.name().equals("worker-2") && service.pid() != null)
        .flatMap(service -> ProcessHandle.of(service.pid()).stream())
        .findFirst()
        .orElse(ProcessHandle.current());
  }

  private static List<Integer> partitionsOf(String worker) {
    JsonNode workers = cluster.getJson("/api/v1/workers").path("workers");
    for (JsonNode view : workers) {
      if (view.path("workerId").asText().equals(worker)) {
        List<Integer> partitions = new ArrayList<>();
        view.path("partitions").forEach(partition -> partitions.add(partition.asInt()));
        return partitions;
      }
    }
    return List.of();
  }

  /**
   * How often the partitions of the tasks topic were reassigned, according to the brokers' logs.
   */
  private static long rebalances() {
    long found = 0;
    for (String broker : List.of("kafka-1", "kafka-2", "kafka-3")) {
      found += countLogLines(broker, "Preparing to rebalance group trainyard.workers");
    }
    return found;
  }

  private static long countLogLines(String service, String text) {
    return log(service).lines().filter(line -> line.contains(text)).count();
  }

  private static String log(String service) {
    Path log = cluster.home().resolve("box-full/log/" + service + ".log");
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
