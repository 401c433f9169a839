package io.trainyard.engine.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.network.Histogram;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeScheduleTest {
  /** No figure with three digits has a longer JSON. */
  private static final double LONG_FIGURE = -1.23e-10;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "dense 8; 1",
        "dense 8, sigmoid; 10",
        "dense 8; 200",
        "batchnorm; 200",
        "residual(dense 2, batchnorm), residual(dense 3, batchnorm); 33",
        "residual(dense 2), residual(dense 3); 50"
      })
  void theLongestRunStaysWithinOneMegabyteAndAShortOneHasSamples(String layers, int times) {
    Hyperparameters settings =
        Hyperparameters.of(1, 16, 0.01, 1)
            .with(
                HyperparameterCatalog.LAYERS,
                String.join(", ", Collections.nCopies(times, layers)));
    LayerRows rows = NetworkLayout.of(ModelType.MLP, ItemShape.of(12), 3, settings).rows(settings);
    ProbeSchedule schedule = new ProbeSchedule(rows, 16, 0, true);

    List<Long> due = new ArrayList<>();
    // Gaps are never this small, so each step finds at most one sample.
    for (long iteration = 1;
        iteration < 3L * Integer.MAX_VALUE;
        iteration += 1 + iteration / 1000) {
      if (schedule.advanceTo(iteration)) {
        due.add(iteration);
      }
    }

    assertThat(
            (long) due.size() * (",\"network\":".length() + Json.bytes(longestSample(rows)).length))
        .isLessThanOrEqualTo(1_000_000);
    assertThat(due.stream().filter(iteration -> iteration <= 20))
        .startsWith(1L)
        .hasSizeGreaterThanOrEqualTo(3);
    assertThat(due).anyMatch(iteration -> iteration > 1_000_000);
  }

  private static NetworkSample longestSample(LayerRows rows) {
    List<Integer> bins = IntStream.range(0, 20).mapToObj(bin -> bin < 9 ? 100 : 10).toList();
    Histogram weights = new Histogram(LONG_FIGURE, LONG_FIGURE, bins);
    return new NetworkSample(
        Integer.MAX_VALUE,
        rows.views().stream()
            .map(row ->
                row.parameters() > 0
                    ? new LayerStatistics(
                        row.name(),
                        -LONG_FIGURE,
                        -LONG_FIGURE,
                        LONG_FIGURE,
                        -LONG_FIGURE,
                        null,
                        weights)
                    : new LayerStatistics(
                        row.name(), null, null, LONG_FIGURE, -LONG_FIGURE, 1.23e-4, null))
            .toList());
  }
}
