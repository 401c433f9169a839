package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.thread.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TrainingControlTest {
  private final AtomicBoolean mayTrain = new AtomicBoolean(true);
  private final AtomicInteger calls = new AtomicInteger();
  private final TrainingControl control =
      new TrainingControl(() -> {
        calls.incrementAndGet();
        return mayTrain.get();
      });

  @Test
  void suspendsTheTrainingUntilItMayContinue() {
    mayTrain.set(false);
    CompletableFuture<Boolean> gate =
        CompletableFuture.supplyAsync(control::isStopRequested, DaemonThreads.perTask("test"));
    await().until(() -> calls.get() >= 2);
    assertThat(gate).isNotDone();

    mayTrain.set(true);
    control.recheckPermission();

    assertThat(gate.join()).isFalse();
  }

  @Test
  void stopsASuspendedTraining() {
    mayTrain.set(false);
    CompletableFuture<Boolean> gate =
        CompletableFuture.supplyAsync(control::isStopRequested, DaemonThreads.perTask("test"));
    await().until(() -> calls.get() >= 2);

    control.stop(TrainingControl.StopMode.IMMEDIATE);

    assertThat(gate.join()).isTrue();
  }

  @Test
  void anImmediateStopIsNotReplacedByAStopAfterSaving() {
    control.stop(TrainingControl.StopMode.IMMEDIATE);
    control.stop(TrainingControl.StopMode.AFTER_SAVE);

    assertThat(control.stopMode()).isEqualTo(TrainingControl.StopMode.IMMEDIATE);
  }

  @Test
  void retriesWhileTheStoreIsUnavailable() {
    AtomicInteger tries = new AtomicInteger();

    String answer =
        control.retryUntilStop(() -> {
          if (tries.incrementAndGet() == 1) {
            throw unavailable();
          }
          return "here";
        });

    assertThat(answer).isEqualTo("here");
    assertThat(control.steps()).isEqualTo(1);
    assertThat(control.isWaiting()).isFalse();
  }

  @Test
  void onlyAnImmediateStopEndsTheRetriesOfTheLastSave() {
    control.stop(TrainingControl.StopMode.AFTER_SAVE);
    assertThatThrownBy(() -> control.retryUntilStop(this::fail))
        .isInstanceOf(TrainingStoppedException.class);
    AtomicInteger tries = new AtomicInteger();
    CompletableFuture<Void> saving =
        CompletableFuture.runAsync(
            () ->
                control.retryUntilImmediateStop(() -> {
                  tries.incrementAndGet();
                  return fail();
                }),
            DaemonThreads.perTask("test"));
    await().until(() -> tries.get() >= 2);
    assertThat(saving).isNotDone();

    control.stop(TrainingControl.StopMode.IMMEDIATE);

    assertThatThrownBy(saving::join).hasCauseInstanceOf(TrainingStoppedException.class);
  }

  @Test
  void doesNotRetryAfterAnInternalError() {
    assertThatThrownBy(() ->
            control.retryUntilStop(() -> {
              throw new TrainyardException(ErrorCode.INTERNAL, "wrong");
            }))
        .isInstanceOf(TrainyardException.class);
  }

  private Object fail() {
    throw unavailable();
  }

  private static TrainyardException unavailable() {
    return new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "away");
  }
}
