package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuggestedHyperparametersTest {
  private static final String PICTURES = DatasetManifest.IMAGE_CLASSIFICATION;

  @Test
  void fewColourPhotosAreChangedAtRandomButNotMirrored() {
    Hyperparameters suggested =
        new Hyperparameters(
            1, 1, 1, 1, SuggestedHyperparameters.of(dataset(PICTURES, 300, 64, 64, 3)));

    assertThat(suggested.get(HyperparameterCatalog.MIRROR, ModelType.CNN)).isFalse();
    assertThat(suggested.get(HyperparameterCatalog.ROTATION, ModelType.CNN)).isPositive();
  }

  @Test
  void digitsManyPhotosAndTablesStayAsTheyAre() {
    assertThat(SuggestedHyperparameters.of(dataset(PICTURES, 300, 28, 28))).isEmpty();
    assertThat(SuggestedHyperparameters.of(dataset(PICTURES, 300, 28, 28, 1))).isEmpty();
    assertThat(SuggestedHyperparameters.of(dataset(PICTURES, 50_000, 32, 32, 3))).isEmpty();
    assertThat(SuggestedHyperparameters.of(dataset(DatasetManifest.TABULAR_CLASSIFICATION, 300, 4)))
        .isEmpty();
  }

  private static DatasetView dataset(String kind, long items, Integer... shape) {
    return new DatasetView(
        "id",
        "name",
        "test",
        false,
        Instant.EPOCH,
        List.of(shape),
        2,
        List.of("a", "b"),
        items,
        10,
        10,
        1,
        1,
        1,
        1,
        List.of(),
        kind,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
