package io.trainyard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DatasetNamesTest {
  private static final String ID = "53b9e828".repeat(8);

  private final DatasetNames names = DatasetNames.of(Map.of(ID, "flowers"));

  @Test
  void showsTheNameForAnId() {
    assertThat(names.of(ID, ID)).isEqualTo("flowers");
    assertThat(names.of("53b9e8285", ID)).isEqualTo("flowers");
    assertThat(names.of("mnist", null)).isEqualTo("mnist");
  }

  @Test
  void shortensTheIdOfADeletedDataset() {
    assertThat(DatasetNames.NONE.of(ID, ID)).isEqualTo("53b9e828");
  }

  @Test
  void keepsANameThatLooksLikeTheBeginningOfAnId() {
    assertThat(names.of("202401151030", null)).isEqualTo("202401151030");
    assertThat(names.of("202401151030", "a".repeat(64))).isEqualTo("202401151030");
  }

  @Test
  void doesWithoutNamesIfTheClusterAnswersLate() {
    try (StubNode silent = new StubNode().on("/api/v1/datasets", exchange -> {})) {
      DatasetsClient datasets = silent.client().datasets();

      assertThat(
              assertTimeoutPreemptively(
                  Duration.ofMinutes(2), () -> DatasetNames.load(datasets, Stream.of(ID))))
          .isEqualTo(DatasetNames.NONE);
    }
  }

  @Test
  void replacesIdsWithinATextByNames() {
    assertThat(names.replaceIds(ID + " (53b9e828)")).isEqualTo("flowers (53b9e828)");
    assertThat(names.replaceIds("waits for " + "a".repeat(64))).isEqualTo("waits for aaaaaaaa");
  }
}
