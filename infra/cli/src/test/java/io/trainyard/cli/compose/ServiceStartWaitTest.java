package io.trainyard.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.compose.ComposeContainer;
import io.trainyard.localcluster.compose.ComposeContainer.State;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceStartWaitTest {
  private static final Duration PAUSE = Duration.ofMillis(1);

  @Test
  void namesAServiceThatFailsAfterItsStart() throws Exception {
    assertThat(problemAfter(State.STARTING, State.STARTING, State.DOWN))
        .hasValueSatisfying(
            text -> assertThat(text).contains(": grafana.", "docker logs grafana-1"));
  }

  @Test
  void aSlowServiceIsNoProblem() throws Exception {
    assertThat(problemAfter(State.STARTING, State.STARTING, State.UP)).isEmpty();
  }

  @Test
  void namesAServiceThatNeverFinishesItsStart() throws Exception {
    assertThat(
            ServiceStartWait.problem(ServiceStartWait.of(() -> with(State.STARTING), PAUSE, PAUSE)))
        .isPresent();
  }

  private static Optional<String> problemAfter(State... states) throws Exception {
    Iterator<State> next = List.of(states).iterator();
    return ServiceStartWait.problem(
        ServiceStartWait.of(() -> with(next.next()), PAUSE, Duration.ofMinutes(1)));
  }

  private static List<ComposeContainer> with(State grafana) {
    return List.of(
        new ComposeContainer("first-start", "first-start-1", State.DONE, "", ""),
        new ComposeContainer("grafana", "grafana-1", grafana, "", ""));
  }
}
