package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.node.search.SearchScenario;
import org.junit.jupiter.api.Test;

class RunRegistryTest {
  private final RunScenario scenario = new RunScenario();

  @Test
  void noEventIsNeededAfterAllRunsHaveEnded() {
    scenario.submitted("a").then(new CancelRequested("a", null, null));

    assertThat(scenario.registry().firstNeededOffset()).isEqualTo(2);
  }

  @Test
  void eventsAreNeededFromTheOldestRunThatHasNotEnded() {
    scenario.submitted("over").then(new CancelRequested("over", null, null));
    scenario.submitted("paused").then(new PauseRequested("paused", null)).submitted("queued");

    assertThat(scenario.registry().firstNeededOffset()).isEqualTo(2);
  }

  @Test
  void eventsAreNeededFromTheOldestSearchThatHasNotEnded() {
    scenario
        .submitted("over")
        .then(new CancelRequested("over", null, null))
        .then(new SearchSubmitted("s", SearchScenario.spec(SearchMethod.RANDOM, 5), "hash", null))
        .submitted("queued");

    assertThat(scenario.registry().firstNeededOffset()).isEqualTo(2);
  }
}
