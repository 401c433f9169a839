package io.trainyard.contract.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ModelType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SearchViewTest {
  @Test
  void estimatesTheTimeLeftFromTheTrialsThatHaveEnded() {
    assertThat(search(SearchState.RUNNING, null, 0, 60).timeLeft()).isEmpty();
    assertThat(search(SearchState.RUNNING, null, 2, 60).timeLeft()).contains(Duration.ofMinutes(3));
    assertThat(search(SearchState.PAUSED, null, 2, 60).timeLeft()).isEmpty();
  }

  @Test
  void theMinutesOfASearchLimitTheTimeLeft() {
    assertThat(search(SearchState.RUNNING, 3, 0, 60).timeLeft()).contains(Duration.ofMinutes(2));
    assertThat(search(SearchState.RUNNING, 3, 2, 60).timeLeft()).contains(Duration.ofMinutes(2));
    assertThat(search(SearchState.RUNNING, 9, 2, 60).timeLeft()).contains(Duration.ofMinutes(3));
    assertThat(search(SearchState.RUNNING, 3, 2, 200).timeLeft()).isEmpty();
  }

  private static SearchView search(
      SearchState state, @Nullable Integer minutes, int endedTrials, long activeSeconds) {
    return new SearchView(
        "id",
        null,
        state,
        "",
        ModelType.MLP,
        "mnist",
        SearchMethod.ASHA,
        Map.of("dropout", "0,0.5"),
        8,
        minutes,
        9,
        Instant.EPOCH,
        null,
        endedTrials,
        endedTrials,
        0,
        activeSeconds,
        null,
        null,
        null,
        null,
        List.of(),
        null,
        null,
        null,
        List.of(),
        null,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
