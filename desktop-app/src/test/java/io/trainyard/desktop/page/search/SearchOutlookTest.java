package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SearchOutlookTest {
  private final Translations texts = new Translations(Language.ENGLISH);
  private Optional<Duration> expected = Optional.empty();
  private final RunView threeMinutes =
      SampleRuns.run(
          "a",
          RunState.SUCCEEDED,
          run ->
              run.put("model", "CNN")
                  .put("dataset", "mnist")
                  .put("startedAt", "2026-01-01T10:00:00Z")
                  .put("endedAt", "2026-01-01T10:03:00Z"));

  @Test
  void theWorkersShareTrialsThatEachTakeAsLongAsTheLastSuchRun() {
    assertThat(forecast("cnn", SearchMethod.RANDOM, null))
        .isEqualTo("9 trials on 2 workers: about 15 minutes.");
    assertThat(forecast("cnn", SearchMethod.ASHA, null)).contains("up to about 15 minutes");
  }

  @Test
  void aLimitShortensIt() {
    assertThat(forecast("cnn", SearchMethod.RANDOM, 4)).endsWith("about 4 minutes.");
  }

  @Test
  void aRunOfAnotherModelTypeSaysNothing() {
    assertThat(forecast("mlp", SearchMethod.RANDOM, null)).contains("up to 5 trainings in a row");
  }

  @Test
  void theExpectationOfTheMasterCountsOnlyUntilThereIsARun() {
    expected = Optional.of(Duration.ofMinutes(1));

    assertThat(forecast("mlp", SearchMethod.RANDOM, null)).endsWith("about 5 minutes.");
    assertThat(forecast("cnn", SearchMethod.RANDOM, null)).endsWith("about 15 minutes.");
  }

  private String forecast(String model, SearchMethod method, @Nullable Integer minutes) {
    SearchSpec search =
        new SearchRequest(model, Map.of("dropout", "0..0.5"), 9, minutes, method, null)
            .toSpec(null);
    WorkerView worker = new WorkerView("UP", "w", "a", "cpu", 1, 1, List.of(), null, null);
    Health health = new Health(Health.State.UP, "master", "master", "1", 1, List.of());
    ClusterView view = new ClusterView("UP", "1", health, List.of(worker, worker), List.of(), 0, 0);
    return new SearchOutlook(
            texts,
            search,
            new ClusterSnapshot(
                view,
                null,
                List.of(threeMinutes),
                List.of(),
                DatasetNames.NONE,
                Instant.EPOCH,
                ClusterSnapshot.HOST),
            expected)
        .text();
  }
}
