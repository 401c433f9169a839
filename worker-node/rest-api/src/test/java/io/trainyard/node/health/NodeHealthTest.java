package io.trainyard.node.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.store.HealthCheck;
import io.trainyard.store.cassandra.CassandraCheck;
import io.trainyard.store.cassandra.ReplicationReport.Summary;
import io.trainyard.store.cassandra.session.CassandraRingState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class NodeHealthTest {
  /** For checks that hang. A test asks again for those that should answer. */
  private static final Duration SHORT = Duration.ofMillis(100);

  private final AtomicLong nanos = new AtomicLong();

  @Test
  void isUpWhenAllAnswer() {
    Health health =
        checkOnce(cassandra(2, 0), HealthCheck.ofPing("redis", ReasonCode.REDIS_DOWN, () -> {}));

    assertThat(health.status()).isEqualTo(Health.State.UP);
    assertThat(health.dependencies())
        .allSatisfy(d -> assertThat(d.latencyMillis()).isNotNegative())
        .extracting(Health.Dependency::name)
        .containsExactly("cassandra", "redis");
  }

  @Test
  void isDegradedWithoutRedisAndExplainsTheImpact() {
    Health health =
        checkOnce(
            cassandra(2, 0),
            HealthCheck.ofPing("redis", ReasonCode.REDIS_DOWN, NodeHealthTest::fail));

    assertThat(health.status()).isEqualTo(Health.State.DEGRADED);
    assertThat(health.dependencies().get(1).status()).isEqualTo(Health.State.DOWN);
    assertThat(health.dependencies().get(1).why()).contains("gone", "Runs continue");
  }

  @Test
  void isDownWithoutCassandra() {
    assertThat(checkOnce(cassandra(0, 0)).status()).isEqualTo(Health.State.DOWN);
  }

  @Test
  void isDegradedWithoutWorkers() {
    assertThat(checkOnce(HealthChecks.workers(() -> 0, () -> 64, () -> false)).status())
        .isEqualTo(Health.State.DEGRADED);
    assertThat(checkOnce(HealthChecks.workers(() -> 65, () -> 64, () -> false)).status())
        .isEqualTo(Health.State.DEGRADED);
    assertThat(checkOnce(HealthChecks.workers(() -> 2, () -> 64, () -> false)).status())
        .isEqualTo(Health.State.UP);
  }

  @Test
  void isDownIfThisVersionCannotReadTheJournal() {
    Health health = checkOnce(HealthChecks.journal(() -> true));

    assertThat(health.status()).isEqualTo(Health.State.DOWN);
    assertThat(health.dependencies().get(0).why()).startsWith("UPGRADE NEEDED");
    assertThat(checkOnce(HealthChecks.journal(() -> false)).status()).isEqualTo(Health.State.UP);
  }

  @Test
  @Timeout(180)
  void answersWhileACheckHangsAndStartsThatCheckOnce() throws Exception {
    CountDownLatch hanging = new CountDownLatch(1);
    AtomicInteger starts = new AtomicInteger();
    HealthCheck frozen =
        HealthCheck.ofPing(
            "redis",
            ReasonCode.REDIS_DOWN,
            () -> {
              starts.incrementAndGet();
              hanging.await();
            });
    try (NodeHealth health = health(SHORT, frozen, cassandra(2, 0))) {
      health.check();
      await().until(() -> starts.get() > 0);
      Health later =
          await()
              .until(
                  () -> aSecondLater(health),
                  it -> it.dependencies().get(1).status() == Health.State.UP);
      hanging.countDown();

      assertThat(later.status()).isEqualTo(Health.State.DEGRADED);
      assertThat(starts).hasValue(1);
    }
  }

  @Test
  void aSlowServiceIsDegradedFirstAndDownLater() throws Exception {
    CountDownLatch frozen = new CountDownLatch(1);
    AtomicBoolean hangs = new AtomicBoolean();
    HealthCheck kafka =
        HealthCheck.ofPing(
            "kafka",
            true,
            "Nothing works.",
            () -> {
              if (hangs.get()) {
                frozen.await();
              }
            });
    try (NodeHealth health = health(SHORT, kafka)) {
      await().until(() -> aSecondLater(health).status() == Health.State.UP);
      hangs.set(true);
      assertThat(aSecondLater(health).status()).isEqualTo(Health.State.DEGRADED);
      nanos.addAndGet(Duration.ofSeconds(6).toNanos());
      assertThat(health.check().status()).isEqualTo(Health.State.DOWN);
      frozen.countDown();
    }
  }

  @Test
  void runsTheChecksAtMostOnceASecond() {
    AtomicInteger calls = new AtomicInteger();
    try (NodeHealth health =
        health(HealthCheck.ofPing("redis", ReasonCode.REDIS_DOWN, calls::incrementAndGet))) {
      health.check();
      nanos.addAndGet(Duration.ofMillis(900).toNanos());
      health.check();
      assertThat(calls).hasValue(1);
      nanos.addAndGet(Duration.ofMillis(100).toNanos());
      health.check();
      assertThat(calls).hasValue(2);
    }
  }

  @Test
  void isDegradedWithOneCassandraNodeAndNamesTheSilentOne() {
    Health health = checkOnce(cassandra(1, 3));

    assertThat(health.status()).isEqualTo(Health.State.DEGRADED);
    assertThat(health.dependencies().get(0).why())
        .contains("1 of 2 nodes", "node-2", "Runs continue", "3 blobs and datasets have one copy");
  }

  @Test
  void isDegradedWhileReplicasAreMissing() {
    Health health = checkOnce(cassandra(2, 1));

    assertThat(health.status()).isEqualTo(Health.State.DEGRADED);
    assertThat(health.dependencies().get(0).why()).contains("1 blob or dataset has one copy");
  }

  private static HealthCheck cassandra(int answering, int underReplicated) {
    List<String> silent = IntStream.range(answering, 2).mapToObj(i -> "node-" + (i + 1)).toList();
    return CassandraCheck.of(
        () -> new CassandraRingState(2, answering, silent, answering == 2),
        ring -> new Summary(underReplicated, 0, List.of()));
  }

  @Test
  void isDegradedWhileTheCassandraNodesDoNotFormOneCluster() {
    HealthCheck apart =
        CassandraCheck.of(
            () -> new CassandraRingState(2, 2, List.of(), false), ring -> Summary.ALL_INTACT);

    assertThat(checkOnce(apart).status()).isEqualTo(Health.State.DEGRADED);
    assertThat(checkOnce(apart).dependencies().get(0).why())
        .startsWith("All Cassandra nodes answer");
  }

  private static HealthCheck lost(int lost, String... described) {
    return CassandraCheck.of(
        () -> new CassandraRingState(2, 2, List.of(), true),
        ring -> new Summary(0, lost, List.of(described)));
  }

  @Test
  void namesLostBlobsAndTheirDatasets() {
    Health health = checkOnce(lost(1, "chunk 1a2b of dataset mnist"));

    assertThat(health.status()).isEqualTo(Health.State.DEGRADED);
    assertThat(health.dependencies().get(0).why())
        .isEqualTo(
            "No intact copy of chunk 1a2b of dataset mnist is left. Store the dataset again; a"
                + " run takes an older checkpoint.");
    assertThat(checkOnce(lost(5, "model 1", "model 2")).dependencies().get(0).why())
        .startsWith("No intact copy of model 1, model 2 and 3 more is left.");
  }

  private Health checkOnce(HealthCheck... checks) {
    try (NodeHealth health = health(checks)) {
      return health.check();
    }
  }

  private Health aSecondLater(NodeHealth health) {
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    return health.check();
  }

  private NodeHealth health(HealthCheck... checks) {
    return health(Duration.ofMinutes(3), checks);
  }

  private NodeHealth health(Duration timeout, HealthCheck... checks) {
    return new NodeHealth(
        new NodeHealth.Identity("master", "master", "1", null, null),
        () -> 1,
        List.of(checks),
        nanos::get,
        timeout);
  }

  private static void fail() throws IOException {
    throw new IOException("gone");
  }
}
