package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.desktop.cluster.ClusterSnapshot;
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
  private Optional<Duration> expected = Optional.of(Duration.ofMinutes(3));

  @Test
  void theWorkersShareTrialsThatEachTakeAsLongAsTheMasterExpects() {
    assertThat(forecast("cnn", SearchMethod.RANDOM, null))
        .isEqualTo("9 trials on 2 workers: about 15 minutes.");
    assertThat(forecast("cnn", SearchMethod.ASHA, null)).contains("up to about 15 minutes");
  }

  @Test
  void aLimitShortensIt() {
    assertThat(forecast("cnn", SearchMethod.RANDOM, 4)).endsWith("about 4 minutes.");
  }

  @Test
  void withoutAnExpectationItCountsTheTrainings() {
    expected = Optional.empty();

    assertThat(forecast("mlp", SearchMethod.RANDOM, null)).contains("up to 5 trainings in a row");
  }

  private String forecast(String model, SearchMethod method, @Nullable Integer minutes) {
    SearchSpec search =
        new SearchRequest(model, Map.of("dropout", "0..0.5"), 9, minutes, method, null, null)
            .toSpec(null);
    WorkerView worker =
        new WorkerView("UP", "w", "a", "cpu", 1, 1, List.of(), null, null, null, null);
    Health health = new Health(Health.State.UP, "master", "master", "1", 1, List.of(), null, null);
    ClusterView view = new ClusterView("UP", "1", health, List.of(worker, worker), List.of(), 0, 0);
    return new SearchOutlook(
            texts,
            search,
            new ClusterSnapshot(
                view,
                null,
                List.of(),
                List.of(),
                DatasetNames.NONE,
                Instant.EPOCH,
                ClusterSnapshot.HOST),
            expected)
        .text();
  }
}
