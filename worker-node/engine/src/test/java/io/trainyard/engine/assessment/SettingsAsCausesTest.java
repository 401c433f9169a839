package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.diagnosis.FailedSettings.Failure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** If a setting is the cause, the result names it, and blames neither the labels nor the model. */
class SettingsAsCausesTest {
  private final SampleTraining table =
      SampleTraining.table(6, 4, SampleTraining.clusters(4, 4)).learning(15, 0.003);

  /** Batch norm takes the brightness out of a single picture, and only that tells these apart. */
  @Test
  void aBatchOfOneIsTooSmallForBatchNorm() throws IOException {
    SampleTraining pictures =
        pictures((row, column, label) -> label)
            .cnn("conv 4 size 1, batchnorm, relu, globalavgpool");

    Assessment before = pictures.batchesOf(1).learning(3, 0.003).assess();
    Assessment after = pictures.batchesOf(32).learning(40, 0.01).assess();

    assertThat(codes(before))
        .startsWith("BATCH_TOO_SMALL")
        .doesNotContain("NO_BETTER_THAN_GUESSING", "PRETRAINED_WOULD_HELP", "OVERFITTING");
    assertThat(before.findings().get(0).remedy().request()).isEqualTo(Map.of("batchSize", 32));
    assertThat(Objects.requireNonNull(after.estimate()).value()).isGreaterThan(0.95);
  }

  @Test
  void aTinyBatchWithoutBatchNormDoesNotExcuseRandomLabels() throws IOException {
    SampleTraining random = SampleTraining.table(4, 2, SampleTraining.clusters(2, 0));

    assertThat(codes(random.batchesOf(2).learning(3, 0.003).assess()))
        .startsWith("NO_BETTER_THAN_GUESSING");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dense 4, relu, dropout 0.9, dense 4, relu, dropout 0.9 | dropout      | 0   | dropout of 0.9
          dense 4, relu, dense 4, relu                           | dropout      | 0.9 | dropout of 0.9
          dense 8, tanh, dense 8, tanh                           | weightDecay  | 1   | weight decay of 1
          dense 8, tanh                                          | warmupEpochs | 100 | warm-up of 100 epochs
          """)
  void anExtremeSettingIsNamed(String layers, String key, double value, String named)
      throws IOException {
    Assessment result = table.with(Map.of("layers", layers, key, value)).assess();

    assertThat(codes(result)).containsExactly("EXTREME_SETTING");
    assertThat(result.findings().get(0).text()).contains(named);
    assertThat(result.findings().get(0).remedy().cloneRequest()).isPresent();
  }

  @Test
  void theLinearScheduleShortensALongWarmupSoThatIsNotBlamed() throws IOException {
    SampleTraining random = SampleTraining.table(4, 2, SampleTraining.clusters(2, 0));

    assertThat(codes(random.with(Map.of("schedule", "linear", "warmupEpochs", 100)).assess()))
        .doesNotContain("EXTREME_SETTING");
  }

  @Test
  void tightClippingHarmsOnlySgd() throws IOException {
    assertThat(codes(table.with(Map.of("clipNorm", 0.001)).assess())).isEmpty();
    assertThat(table.with(Map.of("optimizer", "sgd")).assess().findings().get(0).text())
        .contains("gradient clipping of 0.001 is extreme");
  }

  @Test
  void aShortRunMakesAFifthOfTheUsualRateTooLow() throws IOException {
    assertThat(codes(table.learning(4, 0.0006).assess())).startsWith("LEARNING_RATE_TOO_LOW");
    assertThat(codes(table.learning(10, 0.0006).assess())).doesNotContain("LEARNING_RATE_TOO_LOW");
  }

  @Test
  void strongDropoutIsNoFaultIfItWorksOrIsUsual() throws IOException {
    SampleTraining random = SampleTraining.table(4, 2, SampleTraining.clusters(2, 0));

    assertThat(codes(table.with(Map.of("units", List.of(256), "dropout", 0.8)).assess())).isEmpty();
    assertThat(codes(random.with(Map.of("dropout", 0.5)).assess()))
        .startsWith("NO_BETTER_THAN_GUESSING");
  }

  @ParameterizedTest
  @CsvSource({
    "left or right, true, 1",
    "left or right, false, 0",
    "top or bottom, true, 0",
    "left or top, true, 0"
  })
  void mirroringIsNamedIfItTurnsOneClassIntoAnother(String bars, boolean mirror, int findings)
      throws IOException {
    List<String> sides = List.of(bars.split(" or "));
    SampleTraining pictures =
        pictures((row, column, label) -> isOn(sides.get(label), row, column) ? 1 : 0)
            .with(Map.of("mirror", mirror));

    assertThat(
            new Diagnosis(pictures.job(), AssessedTraining.USUAL)
                .atTheEnd(Diagnosis.Fit.GUESSES, sides))
        .hasSize(findings)
        .allMatch(it -> it.text().contains("\"left\" look like those of \"right\""))
        .allMatch(it -> it.remedy().request().equals(Map.of("mirror", false)));
  }

  @Test
  void aCloneIsNotSentBackToTheRateAtWhichAnAncestorDiverged() throws IOException {
    Failure diverged = new Failure(AssessedTraining.USUAL, "LEARNING_RATE_TOO_HIGH", Remedy.none());
    SampleTraining pictures = pictures((row, column, label) -> 0).learning(1, 0.0003);

    assertThat(codes(pictures.assess())).startsWith("LEARNING_RATE_TOO_LOW");
    assertThat(codes(pictures.assessAfter(diverged))).containsExactly("TOO_FEW_ITERATIONS");
    assertThat(table.learning(15, 1e-6).assessAfter(diverged).findings().get(0).remedy().request())
        .isEqualTo(Map.of("learningRate", 0.0003));
  }

  @ParameterizedTest
  @CsvSource({"LEARNING_RATE_TOO_HIGH", "LEARNING_RATE_TOO_LOW"})
  void theRateOfAnAncestorWithOtherLayersDoesNotExcuseRandomLabels(String cause)
      throws IOException {
    Failure other = new Failure(AssessedTraining.USUAL, cause, Remedy.none());
    SampleTraining random = SampleTraining.table(4, 2, SampleTraining.clusters(2, 0));

    assertThat(codes(random.learning(10, 0.003).assessAfter(other)))
        .startsWith("NO_BETTER_THAN_GUESSING");
  }

  /** The classes overlap, so that no model gets more than 92 % right. */
  @Test
  void strongDropoutIsNotBlamedForTheNoiseInTheLabels() throws IOException {
    SampleTraining noisy =
        SampleTraining.table(4, 2, SampleTraining.clusters(2, 2)).learning(15, 0.003);

    Assessment result = noisy.with(Map.of("units", List.of(256), "dropout", 0.8)).assess();

    assertThat(Objects.requireNonNull(result.estimate()).value()).isBetween(0.85, 0.95);
    assertThat(codes(result)).doesNotContain("EXTREME_SETTING");
  }

  @Test
  void aRemedyThatWouldRepeatAnAncestorAlsoMendsItsFault() throws IOException {
    Hyperparameters parent = table.job().hyperparameters();
    Failure overfitted =
        new Failure(parent, "OVERFITTING", Remedy.cloneWith(Map.of("keep", "best")));
    Failure incurable = new Failure(parent, "DEAD_UNITS", Remedy.none());
    table.learning(15, 1e-6);

    assertThat(table.assessAfter(overfitted).findings().get(0).remedy())
        .isEqualTo(Remedy.cloneWith(Map.of("learningRate", 0.003, "keep", "best")));
    assertThat(table.assessAfter(incurable).findings().get(0).remedy()).isEqualTo(Remedy.none());
  }

  private interface Drawing {
    int ink(int row, int column, int label);
  }

  private static boolean isOn(String side, int row, int column) {
    return Map.of("left", column, "right", 11 - column, "top", row, "bottom", 11 - row)
            .getOrDefault(side, 0)
        == 2;
  }

  private static SampleTraining pictures(Drawing drawing) {
    SampleTraining.Items items =
        (pixels, random) -> {
          int label = random.nextInt(2);
          for (int i = 0; i < pixels.length; i++) {
            pixels[i] = 0.1f * random.nextFloat() + 0.8f * drawing.ink(i / 36, i / 3 % 12, label);
          }
          return label;
        };
    return new SampleTraining(
            ItemShape.of(12, 12, 3), 2, PicturePreparation.of(PicturePreparation.Fit.PAD), items)
        .sizes(200, 100);
  }

  private static List<String> codes(Assessment assessment) {
    return assessment.findings().stream().map(Finding::code).toList();
  }
}
