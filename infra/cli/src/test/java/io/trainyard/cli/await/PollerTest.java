package io.trainyard.cli.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PollerTest {
  private final AtomicInteger looks = new AtomicInteger();
  private final Poller poller = Poller.onDaemonThread();

  @AfterEach
  void close() {
    poller.close();
  }

  @Test
  void pollsUntilThereIsAValue() throws Exception {
    CompletableFuture<Integer> found =
        poller.pollUntilPresent(
            () -> Optional.of(looks.incrementAndGet()).filter(n -> n == 3), Duration.ofMillis(1));

    assertThat(found.get(3, TimeUnit.MINUTES)).isEqualTo(3);
    assertThat(looks).hasValue(3);
  }

  @Test
  void pollsAtOnce() throws Exception {
    CompletableFuture<Integer> found =
        poller.pollUntilPresent(() -> Optional.of(looks.incrementAndGet()), Duration.ofDays(1));

    assertThat(found.get(3, TimeUnit.MINUTES)).isEqualTo(1);
  }

  @Test
  void failsWithTheFailureOfTheSupplier() {
    CompletableFuture<Integer> found =
        poller.pollUntilPresent(
            () -> {
              throw new IllegalStateException("poll failed");
            },
            Duration.ofMillis(1));

    assertThatThrownBy(found::join).hasRootCauseMessage("poll failed");
  }
}
