package io.trainyard.engine.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChronosTest {
  @TempDir Path folder;

  private List<double[]> forecast(ChronosTokens... groups) throws IOException {
    try (Chronos chronos = Chronos.open(Encoder.CHRONOS_2, new TinyWeights(folder))) {
      return chronos.forecast(List.of(groups));
    }
  }

  @Test
  void aForecastDoesNotDependOnTheOthersInItsBatch() throws IOException {
    ChronosTokens group = SampleGroups.of(1, 40, 5, 1, 1);

    List<double[]> together =
        forecast(SampleGroups.of(2, 35, 9, 1, 1), SampleGroups.of(3, 90, 20, 0, 0), group);

    assertThat(together).extracting(members -> members.length).containsExactly(9, 20, 5);
    assertThat(together.get(2)).containsExactly(forecast(group).get(0), within(1e-4));
  }

  @Test
  void theFutureOfAnInputCounts() throws IOException {
    ChronosTokens group = SampleGroups.of(1, 40, 5, 1, 0);
    double before = forecast(group).get(0)[2];

    group.members().get(1)[42] += 3;

    assertThat(forecast(group).get(0)[2]).isNotCloseTo(before, within(1e-3));
  }

  @Test
  void gapsGiveNumbersAndAConstantStays() throws IOException {
    List<double[]> forecasts =
        forecast(
            SampleGroups.withGaps(SampleGroups.of(1, 150, 1000, 1, 1)),
            new ChronosTokens(List.of(new float[] {7, Float.NaN, 7}), 3, 2));

    assertThat(Arrays.stream(forecasts.get(0))).hasSize(1000).allMatch(Double::isFinite);
    assertThat(forecasts.get(1)).containsExactly(7, 7);
  }
}
