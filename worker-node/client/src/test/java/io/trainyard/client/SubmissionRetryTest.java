package io.trainyard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SubmissionRetryTest {
  private static final SubmitAnswer ACCEPTED =
      new SubmitAnswer("run1", "accepted", RunState.QUEUED, "/api/v1/runs/run1", "/logs/stream");

  private final StubNode node = new StubNode();
  private final ManualClientTimer timer = new ManualClientTimer();
  private final AtomicInteger calls = new AtomicInteger();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  @AfterEach
  void stop() {
    thread.shutdownNow();
    node.close();
  }

  @Test
  void retriesOnlyAfterTheDelay() {
    unknownUntil(2);
    CompletableFuture<SubmitAnswer> answer = submit();
    awaitPause();

    timer.move(Duration.ofMillis(249));
    assertThat(calls).hasValue(1);
    timer.move(Duration.ofMillis(1));

    assertThat(answer.join()).isEqualTo(ACCEPTED);
    assertThat(calls).hasValue(2);
  }

  @Test
  void doublesTheDelayAndGivesUpAfterSixAttempts() {
    unknownUntil(Integer.MAX_VALUE);
    CompletableFuture<SubmitAnswer> answer = submit();
    for (int millis : List.of(250, 500, 1000, 2000, 4000)) {
      awaitPause();
      timer.move(Duration.ofMillis(millis));
    }

    assertThatThrownBy(answer::join)
        .isInstanceOf(CompletionException.class)
        .hasMessageContaining("It may have been taken.");
    assertThat(calls).hasValue(6);
  }

  @Test
  void stopsRetryingWhenInterrupted() {
    unknownUntil(Integer.MAX_VALUE);
    CompletableFuture<SubmitAnswer> answer = submit();
    awaitPause();

    thread.shutdownNow();

    assertThatThrownBy(answer::join).hasMessageContaining("It may have been taken.");
    assertThat(calls).hasValue(1);
    assertThat(timer.waiting()).isZero();
  }

  private void awaitPause() {
    await().until(() -> timer.waiting() == 1);
  }

  private void unknownUntil(int call) {
    node.on(
        "/send_task/mlp",
        exchange -> {
          if (calls.incrementAndGet() < call) {
            StubNode.problem(exchange, ErrorCode.OUTCOME_UNKNOWN, "It may have been taken.");
          } else {
            StubNode.json(exchange, 202, ACCEPTED);
          }
        });
  }

  private CompletableFuture<SubmitAnswer> submit() {
    ClientConfig config = ClientConfig.of(List.<URI>of(node.address()), "secret");
    TrainyardClient client = new TrainyardClient(config, timer);
    return CompletableFuture.supplyAsync(
        () -> client.runs().submit(ModelType.MLP, TaskRequest.DEFAULTS), thread);
  }
}
