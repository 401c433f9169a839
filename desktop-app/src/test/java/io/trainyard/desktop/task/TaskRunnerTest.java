package io.trainyard.desktop.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskRunnerTest {
  private final ManualTaskExecutor executor = new ManualTaskExecutor();
  private final List<String> calls = new ArrayList<>();

  private RunningTask start(BlockingWork<String> work) {
    RunningTask running =
        executor
            .tasks()
            .start(
                BackgroundTask.of("a task", work)
                    .onSuccess(calls::add)
                    .onFailure(failure -> calls.add("failure")));
    running.onEnd(() -> calls.add("ended"));
    return running;
  }

  @Test
  void aCancelledTaskEndsAtOnceAndOnlyOnce() {
    RunningTask running = start(progress -> "result");

    running.cancel();

    assertThat(calls).containsExactly("ended");
    assertThat(executor.tasks().listed()).isEmpty();
    executor.doAll();
    assertThat(calls).containsExactly("ended");
  }

  @Test
  void aTaskEndsBeforeItsOutcomeIsDelivered() {
    start(progress -> "result");
    start(progress -> {
      throw new IllegalStateException();
    });

    executor.doAll();

    assertThat(calls).containsExactly("ended", "result", "ended", "failure");
  }

  @Test
  void aLateListenerIsCalledAtOnce() {
    RunningTask running = start(progress -> "result");
    executor.doAll();

    running.onEnd(() -> calls.add("late"));

    assertThat(calls).endsWith("late");
  }
}
