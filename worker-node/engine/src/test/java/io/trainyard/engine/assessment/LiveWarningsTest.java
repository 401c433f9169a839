package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.IterationReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replays the losses of trainings on three classes, for which guessing has a loss of 1.1. */
class LiveWarningsTest {
  private static final int ITERATIONS = 100;

  private final SampleTraining training = SampleTraining.table(4, 3, SampleTraining.clusters(3, 1));

  /** The first three were measured on healthy networks with batch norm, which ended above 97 %. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          16 | batchnorm | 1 .82 .74 .66 .6 .49     | .96 1.71 .72 .62 .73 .44        | ''
          2  | batchnorm | .81 .78 .76 .8 .77 .68   | .56 .76 .45 1.39 .72 .29        | ''
          16 | batchnorm | .05 .05 .04 .07 .08 .03  | .002 .21 3.26 1.08 1.55 .008    | ''
          16 | tanh      | .9 .8 .8 .8 .8 .8        | .9 1.7 1.7 1.7 1.7 1.7          | ''
          16 | tanh      | .5 .3 .2 .1 .1 .1        | .5 .6 1.4 1.4 .6 .5             | ''
          16 | tanh      | .5 .3 .2 .1 .1 .1        | .5 .6 .9 1 1.1 1.2              | VALIDATION_LOSS_RISES
          16 | batchnorm | .5 .3 .2 .1 .1 .1 .1 .1  | .5 .6 .9 1 1.1 1.2 1.3 1.4      | VALIDATION_LOSS_RISES
          1  | batchnorm | .5 .3 .2 .1 .1 .1        | 1.1 1.6 1.9 1.7 2.1 2           | BATCH_TOO_SMALL
          """)
  void onlyALastingGapAfterALowTrainingLossIsOverfitting(
      int batch, String layer, String trainingLosses, String validationLosses, String warning)
      throws IOException {
    training.batchesOf(batch).learning(30, 0.003).with(Map.of("layers", "dense 8, " + layer));
    Diagnosis diagnosis = new Diagnosis(training.job(), AssessedTraining.USUAL);
    String[] losses = trainingLosses.split(" ", -1);
    String[] validated = validationLosses.split(" ", -1);
    List<Finding> warnings = new ArrayList<>();

    for (int i = 0; i < losses.length; i++) {
      diagnosis.iterationReported(point(i + 1, Double.parseDouble(losses[i]), null));
      diagnosis.epochDone(epoch(i + 1, Double.parseDouble(validated[i])));
      diagnosis.whileTraining().ifPresent(warnings::addAll);
    }

    assertThat(String.join(" ", warnings.stream().map(Finding::code).distinct().toList()))
        .isEqualTo(warning);
  }

  @Test
  void theResultRepeatsAWarningUnlessTheNetworkHasLearnedAfterAll() throws IOException {
    training.learning(30, 0.01).with(Map.of("layers", "dense 8, relu"));
    Diagnosis diagnosis = new Diagnosis(training.job(), AssessedTraining.USUAL);
    diagnosis.iterationReported(
        point(3, 1.1, new LayerStatistics("relu1", null, null, 0.0, 0.0, 1.0, null)));
    List<Finding> warnings = diagnosis.whileTraining().orElseThrow();

    diagnosis.iterationReported(
        point(4, 1.1, new LayerStatistics("relu1", null, null, 0.0, 0.0, 0.8, null)));

    assertThat(diagnosis.whileTraining()).contains(List.of());
    assertThat(warnings).extracting(Finding::citedIteration).containsExactly(300L);
    assertThat(diagnosis.atTheEnd(Diagnosis.Fit.GUESSES, List.of())).isEqualTo(warnings);
    assertThat(diagnosis.atTheEnd(Diagnosis.Fit.UNDERFITS, List.of())).isEmpty();
  }

  @Test
  void aHighRateAndTheUnitsThatItHasKilledOfferTheirRemedyOnce() throws IOException {
    Diagnosis diagnosis = new Diagnosis(training.learning(30, 0.5).job(), AssessedTraining.USUAL);
    diagnosis.iterationReported(
        point(3, 1.1, new LayerStatistics("relu1", null, null, 0.0, 0.0, 1.0, null)));

    assertThat(diagnosis.whileTraining().orElseThrow())
        .extracting(it -> it.code() + " " + it.remedy().action())
        .containsExactly("LEARNING_RATE_TOO_HIGH clone", "DEAD_UNITS none");
  }

  /** The table of layers shows ratios from 0.0001 to 0.01 as usual. */
  @ParameterizedTest
  @CsvSource({"1e-5, 4e-4, ''", "1e-5, 4.2e-5, 4.2E-5", "0.5, 0.004, ''", "0.5, 0.45, 0.45"})
  void anUpdateRatioIsQuotedOnlyIfItIsUnusual(double rate, double ratio, String quoted)
      throws IOException {
    Diagnosis diagnosis = new Diagnosis(training.learning(30, rate).job(), AssessedTraining.USUAL);
    diagnosis.iterationReported(
        point(3, 1.1, new LayerStatistics("dense1", 0.1, ratio, 0.0, 1.0, null, null)));

    Finding cause = diagnosis.atTheEnd(Diagnosis.Fit.GUESSES, List.of()).get(0);

    assertThat(cause.text()).startsWith("The learning rate").contains(quoted);
    assertThat(cause.text().contains("At iteration 300")).isEqualTo(!quoted.isEmpty());
  }

  private static IterationReport point(int epoch, double loss, @Nullable LayerStatistics layer) {
    long at = (long) epoch * ITERATIONS;
    NetworkSample sample = layer == null ? null : new NetworkSample(at, List.of(layer));
    return new IterationReport(epoch, 30, at, ITERATIONS, loss, 1, null, Duration.ZERO, 0, sample);
  }

  private static EpochReport epoch(int number, double loss) {
    EvaluationResult validation =
        new EvaluationResult(100, ScoreMetric.ACCURACY.of(0.5), loss, List.of(), null, null);
    return new EpochReport(
        number, 30, (long) number * ITERATIONS, 0, Optional.of(validation), 1, 1);
  }
}
