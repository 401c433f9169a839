package io.trainyard.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Health;
import io.trainyard.store.HealthCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HealthCheckRunnerTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final AtomicLong nanos = new AtomicLong();
  private final ExecutorService threads = Executors.newSingleThreadExecutor();
  private volatile HealthCheck.Ping ping = () -> {};
  private final HealthCheckRunner healthCheckRunner =
      new HealthCheckRunner(
          HealthCheck.ofPing("kafka", true, "Nothing works.", () -> ping.send()), nanos::get);

  @AfterEach
  void end() {
    threads.shutdownNow();
  }

  private Health.Dependency check(Duration limit) {
    healthCheckRunner.startIfIdle(threads);
    return healthCheckRunner.awaitResult(limit);
  }

  /** Runs a check that answers only after the limit. */
  private Health.Dependency checkWithLateAnswer(HealthCheck.Ping latePing) throws Exception {
    CountDownLatch released = new CountDownLatch(1);
    ping =
        () -> {
          released.await();
          latePing.send();
        };
    Health.Dependency found = check(Duration.ZERO);
    released.countDown();
    // The only thread is free again, so the check has answered.
    threads.submit(() -> {}).get();
    return found;
  }

  @Test
  void doesNotReturnALateAnswerAsTheNextResult() throws Exception {
    assertThat(check(LIMIT).status()).isEqualTo(Health.State.UP);
    assertThat(checkWithLateAnswer(() -> {}).status()).isEqualTo(Health.State.DEGRADED);

    ping = HealthCheckRunnerTest::fail;

    assertThat(check(LIMIT).status()).isEqualTo(Health.State.DOWN);
  }

  @Test
  void staysDownWithItsReasonWhileTheNextAnswerIsLate() throws Exception {
    assertThat(check(LIMIT).status()).isEqualTo(Health.State.UP);
    assertThat(checkWithLateAnswer(HealthCheckRunnerTest::fail).status())
        .isEqualTo(Health.State.DEGRADED);

    Health.Dependency found = checkWithLateAnswer(() -> {});

    assertThat(found.status()).isEqualTo(Health.State.DOWN);
    assertThat(found.why()).contains("gone", "Nothing works");
    assertThat(check(LIMIT).status()).isEqualTo(Health.State.UP);
  }

  private static void fail() throws IOException {
    throw new IOException("gone");
  }
}
