package io.trainyard.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.run.RunScenario;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CompleteHistoriesTest {
  private final RunScenario scenario = new RunScenario();
  private final List<CompletableFuture<Void>> checks = new ArrayList<>();
  private Instant now = Instant.EPOCH;
  private boolean degraded;
  private final CompleteHistories complete =
      new CompleteHistories(
          scenario::registry,
          () -> {
            checks.add(new CompletableFuture<>());
            return checks.getLast();
          },
          () -> degraded,
          () -> now);

  @Test
  void aRunThatHasNotEndedHasNoCompleteHistory() {
    scenario.submitted("r");
    now = scenario.run("r").since().plusSeconds(1_000_000);

    assertThat(isComplete("r")).isFalse();
    assertThat(checks).isEmpty();
  }

  @Test
  void oneCheckIsEnoughForAllRunsThatHaveEnded() {
    end("a");
    end("b");

    assertThat(isComplete("a")).isFalse();
    checks.get(0).complete(null);
    assertThat(isComplete("a")).isTrue();
    assertThat(isComplete("b")).isTrue();
    assertThat(checks).hasSize(1);

    end("c");
    assertThat(isComplete("c")).isFalse();
    checks.get(1).complete(null);
    assertThat(isComplete("c")).isTrue();
  }

  @Test
  void aHistoryIsIncompleteWhileTheStorageIsBehind() {
    end("a");
    assertThat(isComplete("a")).isFalse();
    assertThat(isComplete("a")).isFalse();
    assertThat(checks).hasSize(1);

    end("b");
    checks.get(0).complete(null);

    assertThat(isComplete("a")).isTrue();
    assertThat(isComplete("b")).isFalse();
  }

  @Test
  void onlyTheFirstReaderOfARunThatHasJustEndedWaitsForTheStorage() {
    AtomicInteger waits = new AtomicInteger();
    CompletableFuture<Void> stored =
        new CompletableFuture<>() {
          @Override
          public Void get(long timeout, TimeUnit unit) throws TimeoutException {
            waits.incrementAndGet();
            throw new TimeoutException();
          }
        };
    CompleteHistories histories =
        new CompleteHistories(scenario::registry, () -> stored, () -> false, () -> now);
    scenario.submitted("open");
    end("a");
    histories.awaitLastRecords(scenario.run("a"));
    now = scenario.run("a").since();
    histories.awaitLastRecords(scenario.run("open"));
    assertThat(waits).hasValue(0);

    histories.awaitLastRecords(scenario.run("a"));
    histories.awaitLastRecords(scenario.run("a"));

    assertThat(waits).hasValue(1);
    assertThat(stored).isCancelled();
  }

  @Test
  void checksAgainAfterAFailure() {
    end("a");
    assertThat(isComplete("a")).isFalse();
    checks.get(0).completeExceptionally(new IllegalStateException("test"));

    assertThat(isComplete("a")).isFalse();
    checks.get(1).complete(null);

    assertThat(isComplete("a")).isTrue();
  }

  @Test
  void waitsForMetricsThatArriveAfterTheEnd() {
    end("a");
    end("b");
    now = scenario.run("a").since().plus(TelemetrySender.DELIVERY_TIMEOUT).plusMillis(1);

    assertThat(isComplete("b")).isFalse();
    assertThat(checks).isEmpty();
    assertThat(isComplete("a")).isFalse();
    checks.get(0).complete(null);
    assertThat(isComplete("a")).isTrue();

    // The check for the first run was too early for the second one.
    now = now.plusSeconds(60);
    assertThat(isComplete("b")).isFalse();
    checks.get(1).complete(null);
    assertThat(isComplete("b")).isTrue();
  }

  @Test
  void noHistoryIsCompleteWhileCopiesAreMissing() {
    end("a");
    assertThat(isComplete("a")).isFalse();
    checks.get(0).complete(null);

    degraded = true;
    assertThat(isComplete("a")).isFalse();
    degraded = false;
    assertThat(isComplete("a")).isTrue();
  }

  private boolean isComplete(String runId) {
    return complete.contain(scenario.run(runId));
  }

  /** Ends a run so long ago that no metric can arrive any more. */
  private void end(String runId) {
    scenario.submitted(runId);
    scenario.then(new CancelRequested(runId, null, null));
    now = scenario.run(runId).since().plus(TelemetrySender.DELIVERY_TIMEOUT).plusSeconds(1);
  }
}
