package io.trainyard.contract.internal.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TrainingSeriesTest {
  private final TrainingSeries curves = new TrainingSeries();

  @Test
  void hasACurveForEachFigureThatATrainingReports() {
    curves.add(iteration(5, 0.9));
    curves.add(
        new Metric.Epoch("a", 1, 6, "w", 1, 2, 5, 0.9, 0.7, 0.8, 1, 100, Instant.EPOCH, null));

    RunSeries series = curves.series(10);

    assertThat(series.curves())
        .extracting(RunSeries.Curve::name)
        .containsExactly("loss", "imagesPerSecond", "validationLoss", "validationAccuracy");
    RunSeries.Curve validation = series.curve(series.validationLoss()).orElseThrow();
    assertThat(validation.steps()).containsExactly(5L);
    assertThat(validation.values()).containsExactly(0.7);
  }

  @Test
  void aThinnedCurveKeepsItsExtremesAndItsLastValue() {
    for (int i = 1; i <= 500; i++) {
      curves.add(iteration(i, i == 123 ? 0.01 : i == 321 ? 9 : 1));
    }

    RunSeries series = curves.series(10);

    assertThat(series.curve(series.loss()).orElseThrow().values())
        .hasSizeLessThanOrEqualTo(10)
        .contains(0.01, 9.0)
        .endsWith(1.0);
    assertThat(series.validationLoss()).isNull();
  }

  private static Metric iteration(long number, double loss) {
    return new Metric.Iteration(
        "a",
        1,
        number,
        "w",
        1,
        2,
        number,
        500,
        loss,
        100,
        Instant.EPOCH,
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
