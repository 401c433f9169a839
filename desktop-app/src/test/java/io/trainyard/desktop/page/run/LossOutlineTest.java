package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.trainyard.desktop.page.SampleRecords;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LossOutlineTest {
  private final RunTelemetry metrics = new RunTelemetry();

  @Test
  void showsALongRunWithFewValuesAtEqualDistances() {
    // The history has a selection of the points; live data has all of them.
    for (long iteration = 1; iteration <= 900_000; iteration += 1_000) {
      add(1, iteration, 1.0 * iteration);
    }
    for (long iteration = 900_001; iteration <= 1_000_000; iteration++) {
      add(1, iteration, 1.0 * iteration);
    }

    double[] losses = metrics.trainingLoss().outline();

    assertThat(losses).hasSize(120);
    for (int i = 0; i < losses.length; i++) {
      assertThat(losses[i] / 1_000_000).isCloseTo(i / 119.0, within(1 / 240.0));
    }
    assertThat(Objects.requireNonNull(metrics.trainingLoss().last()).value()).isEqualTo(1_000_000);
  }

  @Test
  void aConstantLossWithOutliersStaysAtTheSameHeight() {
    Random random = new Random(1);
    for (long iteration = 1; iteration <= 100_000; iteration++) {
      add(1, iteration, -Math.log(1 - random.nextDouble()));
    }

    double[] losses = metrics.trainingLoss().outline();

    double older = Arrays.stream(losses, 0, 60).average().orElseThrow();
    double newer = Arrays.stream(losses, 60, losses.length).average().orElseThrow();
    assertThat(older).isCloseTo(1, withinPercentage(5));
    assertThat(newer).isCloseTo(1, withinPercentage(5));
  }

  @Test
  void endsAtTheLatestLossAndLeavesOutGaps() {
    add(1, 10, 3);
    add(1, 20, 2);
    add(1, 30, Double.NaN);
    add(1, 40, 1);

    assertThat(metrics.trainingLoss().outline())
        .startsWith(3)
        .endsWith(Objects.requireNonNull(metrics.trainingLoss().last()).value())
        .doesNotContain(Double.NaN);
    assertThat(Objects.requireNonNull(metrics.trainingLoss().last()).value()).isEqualTo(1);
  }

  @Test
  void replacesIterationsThatALaterAttemptRepeats() {
    add(1, 10, 3);
    add(1, 20, 9);
    add(2, 20, 2);

    assertThat(metrics.trainingLoss().outline()).startsWith(3).endsWith(2);
    metrics.reset();
    assertThat(metrics.trainingLoss().outline()).isEmpty();
    assertThat(metrics.trainingLoss().last()).isNull();
  }

  private void add(int attempt, long iteration, double loss) {
    metrics.metrics(
        List.of(
            SampleRecords.iteration(
                "r", attempt, iteration, "w", 1, 1, iteration, 9, loss, 1, Instant.EPOCH)));
  }
}
