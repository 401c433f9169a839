package io.trainyard.desktop.shared.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.shared.explain.SteppedRequest.State;
import io.trainyard.desktop.task.ManualTaskExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SteppedRequestTest {
  private final ManualTaskExecutor held = new ManualTaskExecutor();
  private final SteppedRequest<String> request = new SteppedRequest<>(held.tasks(), any -> 3);
  private final List<String> sent = new ArrayList<>();

  @Test
  void showsEachStepWithItsProgress() {
    request.ask(question("a"));
    held.doOne();

    assertThat(request.answer().get()).contains("a1");
    assertThat(request.state().get()).isEqualTo(new State.Working(1 / 3.0));
    held.doAll();
    assertThat(request.answer().get()).contains("a3");
    assertThat(request.state().get()).isEqualTo(new State.Done());
  }

  @Test
  void theNewestQuestionTakesOverAfterTheRunningStep() {
    request.ask(question("a"));
    request.ask(question("b"));
    request.ask(question("c"));
    held.doAll();

    assertThat(sent).containsExactly("a1", "c1", "c2", "c3");
  }

  @Test
  void aCancelledQuestionRestsUntilItIsRetried() {
    request.ask(question("a"));
    request.cancel();
    request.refresh();
    held.doAll();

    assertThat(sent).containsExactly("a1");
    assertThat(request.answer().get()).isEmpty();
    request.retry();
    held.doAll();
    assertThat(request.answer().get()).contains("a3");
  }

  @Test
  void aNewCheckpointLetsTheStepsEndAndKeepsTheirAnswer() {
    request.ask(question("a"));
    request.refresh();
    IntStream.range(0, 4).forEach(step -> held.doOne());

    assertThat(request.answer().get()).contains("a3");
    held.doAll();
    assertThat(sent).containsExactly("a1", "a2", "a3", "a1", "a2", "a3");
  }

  @Test
  void keepsAFailure() {
    RuntimeException failure = new IllegalStateException("No master answers.");
    request.ask(step -> {
      throw failure;
    });
    held.doAll();

    assertThat(request.state().get()).isEqualTo(new State.Failed(failure));
  }

  private IntFunction<String> question(String name) {
    return step -> {
      sent.add(name + step);
      return name + step;
    };
  }
}
