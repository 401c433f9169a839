package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each finding with a training that provokes it, and with one that is alike but lacks its cause.
 */
class FindingsTest {

  @Test
  void goodModelsGetNone() throws IOException {
    assertThat(codes(SampleTraining.table(6, 4, SampleTraining.clusters(4, 4)))).isEmpty();
    assertThat(
            codes(
                SampleTraining.table(
                    4, 1, (x, random) -> price(100 * x[0] + 10 * random.nextGaussian()))))
        .isEmpty();
  }

  @Test
  void randomLabelsAreNoBetterThanGuessingButAWeakSignalIs() throws IOException {
    assertThat(codes(SampleTraining.table(4, 2, SampleTraining.clusters(2, 0))))
        .startsWith("NO_BETTER_THAN_GUESSING")
        .doesNotContain("MORE_DATA_WOULD_HELP", "TOO_FEW_EPOCHS");
    assertThat(codes(SampleTraining.table(4, 1, (x, random) -> price(100 * random.nextGaussian()))))
        .startsWith("NO_BETTER_THAN_GUESSING");
    assertThat(codes(SampleTraining.table(4, 2, SampleTraining.clusters(2, 0.8f))))
        .doesNotContain("NO_BETTER_THAN_GUESSING");
  }

  @ParameterizedTest
  @CsvSource({"1, 0.01", "3, 0.002", "20, 0.0004"})
  void aTrainingThatEndsWhileItImprovesHasTooFewEpochs(int epochs, double rate) throws IOException {
    SampleTraining training = SampleTraining.table(6, 4, SampleTraining.clusters(4, 2.5f));

    Finding finding = find(training.learning(epochs, rate), FindingCode.TOO_FEW_EPOCHS);

    assertThat(finding.remedy()).isEqualTo(Remedy.moreEpochs(Math.max(10, epochs)));
    assertThat(finding.text())
        .containsPattern(
            "the last %s of %d reduced its validation loss by [1-9]\\d? %%"
                .formatted(epochs == 20 ? "5 epochs" : "epoch", epochs));
    assertThat(codes(training.learning(20, 0.01))).doesNotContain("TOO_FEW_EPOCHS");
  }

  @Test
  void aFewIterationsWithoutAResultAreTooFew() throws IOException {
    SampleTraining training = SampleTraining.table(6, 4, SampleTraining.clusters(4, 2.5f));

    assertThat(find(training.learning(1, 0.001), FindingCode.TOO_FEW_ITERATIONS).text())
        .contains("its epoch had only 13 iterations");
    assertThat(codes(training.learning(3, 0.05))).doesNotContain("TOO_FEW_ITERATIONS");
  }

  @Test
  void aTrainingThatHasHardlyBegunDoesNotOverfit() throws IOException {
    SampleTraining training =
        SampleTraining.table(60, 2, SampleTraining.clusters(2, 1.2f)).sizes(60, 400);

    assertThat(codes(training.learning(10, 0.01)))
        .contains("TOO_FEW_ITERATIONS")
        .doesNotContain("OVERFITTING");
    assertThat(codes(training.learning(60, 0.01))).contains("OVERFITTING");
  }

  @Test
  void aLongTrainingOnNoisyItemsOverfitsUntilTheRemedyIsApplied() throws IOException {
    SampleTraining training =
        SampleTraining.table(20, 2, SampleTraining.clusters(2, 1.2f))
            .sizes(300, 400)
            .learning(60, 0.003);

    Finding finding = find(training, FindingCode.OVERFITTING);

    assertThat(finding.text())
        .containsPattern(
            "is (9.|100) %% on the training items, but only %d %% on held-out items"
                .formatted(Math.round(100 * estimate(training).value())));
    assertThat(codes(training.with(finding.remedy().request()))).doesNotContain("OVERFITTING");
  }

  @Test
  void numbersCanOverfitToo() throws IOException {
    SampleTraining training =
        SampleTraining.table(20, 1, (x, random) -> price(70 * x[0] + 70 * random.nextGaussian()));

    Finding finding =
        find(training.sizes(150, 400).learning(100, 0.01), FindingCode.OVERFITTING_NUMBERS);

    long error = Math.round(estimate(training).value());
    assertThat(finding.text()).contains("but " + error + " on held-out items");
    assertThat((Double) finding.values().get(0)).isLessThan(error / 2.0);
  }

  @Test
  void aRareClassIsMissedUntilItGetsMoreWeight() throws IOException {
    SampleTraining training =
        SampleTraining.table(
                3,
                2,
                (x, random) -> {
                  int label = random.nextInt(12) == 0 ? 1 : 0;
                  x[0] += 1.5f * label;
                  return label;
                })
            .sizes(800, 800)
            .learning(10, 0.01);

    Assessment before = training.assess();
    Assessment after = training.with(Map.of("classWeights", "balanced")).assess();

    assertThat(before.findings()).extracting(Finding::code).containsExactly("THRESHOLD_WOULD_HELP");
    ClassFigures rare = before.classes().get(1);
    assertThat(before.findings().get(0).text())
        .contains(
            "only %d of the %d items of the rare class \"class 1\""
                .formatted(rare.correct(), rare.items()));
    assertThat(after.findings()).isEmpty();
    assertThat(after.classes().get(1).recall()).isGreaterThan(0.6);
  }

  @Test
  void aRareClassThatIsFoundIsNoFinding() throws IOException {
    SampleTraining training = SampleTraining.table(3, 2, (x, random) -> x[0] > 1.4 ? 1 : 0);

    assertThat(codes(training)).isEmpty();
  }

  @Test
  void twoAlikeClassesAreConfusedButEvenMistakesAreNot() throws IOException {
    SampleTraining alike =
        SampleTraining.table(
            5,
            4,
            (x, random) -> {
              int label = random.nextInt(4);
              x[Math.min(label, 2)] += 5;
              return label;
            });

    Finding finding = find(alike, FindingCode.CLASSES_CONFUSED);

    List<Long> wrong =
        alike.assess().classes().stream()
            .map(figures -> figures.items() - figures.correct())
            .toList();
    long all = wrong.stream().mapToLong(Long::longValue).sum();
    int between = (Integer) finding.values().get(2);
    assertThat((long) between).isCloseTo(wrong.get(2) + wrong.get(3), within(2L));
    assertThat(finding.text())
        .startsWith(
            "\"class 2\" and \"class 3\" are confused with each other in %d of the %d mistakes"
                .formatted(between, all));
    assertThat(codes(SampleTraining.table(5, 4, SampleTraining.clusters(4, 1.5f))))
        .doesNotContain("CLASSES_CONFUSED");
  }

  @Test
  void moreDataHelpsAnIntricateRuleButNotNoise() throws IOException {
    SampleTraining.Items squares =
        (x, random) -> Math.floorMod((int) (Math.floor(1.2 * x[0]) + Math.floor(1.2 * x[1])), 2);
    SampleTraining intricate =
        SampleTraining.table(2, 2, squares).with(Map.of("units", List.of(64, 64), "keep", "best"));

    assertThat(
            find(intricate.sizes(200, 400).learning(150, 0.01), FindingCode.MORE_DATA_WOULD_HELP)
                .text())
        .containsPattern("^More data .* a [1-4]\\d % smaller error with all 200 items");
    assertThat(
            codes(
                SampleTraining.table(2, 2, SampleTraining.clusters(2, 1))
                    .sizes(200, 400)
                    .learning(150, 0.01)))
        .doesNotContain("MORE_DATA_WOULD_HELP");
  }

  @Test
  void aPretrainedEncoderHelpsWithPhotosThatAreClassifiedBadly() throws IOException {
    SampleTraining photos = pictures(PicturePreparation.Fit.PAD, 3);

    Finding finding = find(photos, FindingCode.PRETRAINED_WOULD_HELP);

    Estimate estimate = estimate(photos);
    long errorLeft = Math.round(100 * (1 - estimate.value()) / (1 - estimate.baseline()));
    assertThat(finding.text())
        .contains("is still " + errorLeft + " % of the error of the baseline");
    assertThat(finding.remedy().command("run"))
        .contains("trainyard train --dataset dddddddddddd --encoder dinov2-small");
    assertThat(codes(photos.learning(6, 0.003))).containsExactly("TOO_FEW_ITERATIONS");
    assertThat(codes(pictures(PicturePreparation.Fit.PAD, 100))).isEmpty();
    assertThat(codes(pictures(PicturePreparation.Fit.DRAWING, 3)))
        .doesNotContain("PRETRAINED_WOULD_HELP");
  }

  @Test
  void noEncoderIsAdvisedWhereTheMasterChoosesToTrainFromScratch() throws IOException {
    SampleTraining manyTinyPictures =
        pictures(PicturePreparation.Fit.PAD, 0).sizes(5000, 60).learning(1, 0.003);

    assertThat(codes(manyTinyPictures))
        .contains("NO_BETTER_THAN_GUESSING")
        .doesNotContain("PRETRAINED_WOULD_HELP");
  }

  private static Estimate estimate(SampleTraining training) throws IOException {
    return Objects.requireNonNull(training.assess().estimate());
  }

  private static SampleTraining pictures(PicturePreparation.Fit fit, float distance) {
    return new SampleTraining(
            ItemShape.of(24, 24, 3),
            2,
            PicturePreparation.of(fit),
            SampleTraining.clusters(2, distance))
        .sizes(100, 60)
        .learning(13, 0.003);
  }

  private static double price(double offset) {
    return 500 + offset;
  }

  private static List<String> codes(SampleTraining training) throws IOException {
    return training.assess().findings().stream().map(Finding::code).toList();
  }

  private static Finding find(SampleTraining training, FindingCode code) throws IOException {
    List<Finding> findings = training.assess().findings();
    assertThat(findings)
        .hasSizeLessThanOrEqualTo(Finding.MAX_PER_RUN)
        .extracting(Finding::code)
        .contains(code.name());
    return findings.stream()
        .filter(finding -> finding.code().equals(code.name()))
        .findFirst()
        .orElseThrow();
  }
}
