package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.SteerableHyperparameter;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real trainings with one fault each. infra/benchmarks/diagnosis.py plants many more. */
class PlantedFaultsTest {
  private final SampleTraining training =
      SampleTraining.table(6, 4, SampleTraining.clusters(4, 4)).learning(15, 0.003);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LEARNING_RATE_TOO_LOW  | 2e-5  | dense 32, relu    | 1  | iteration \\d+, the update ratio of layer \\w+ was only [\\d.]+E-5
          LEARNING_RATE_TOO_HIGH | 0.4   | dense 32, relu    | 3  | rate of 0.4 is too high.* Use a rate of 0.003
          DEAD_UNITS             | 0.003 | dense 1, relu     | 6  | iteration \\d+, 100 % of the units of layer relu\\d .* batch norm
          VANISHING_GRADIENTS    | 0.003 | dense 16, sigmoid | 10 | iteration \\d+, those of layer dense1 were [\\d,]+ times smaller than those of layer dense10
          """)
  void theFirstFindingNamesTheCauseAndItsRemedyHelps(
      String code, double rate, String block, int blocks, String evidence) throws IOException {
    training.learning(15, rate).with(Map.of("layers", repeated(block, blocks)));

    Assessment before = training.assess();
    Finding cause = before.findings().get(0);
    CloneRequest clone = cause.remedy().cloneRequest().orElseThrow();
    Assessment after =
        training
            .learning(15, Objects.requireNonNullElse(clone.learningRate(), rate))
            .with(clone.additional())
            .assess();

    assertThat(cause.code()).isEqualTo(code);
    assertThat(cause.text()).containsPattern(evidence);
    assertThat(before.findings())
        .extracting(found -> found.remedy().action())
        .isSubsetOf(Remedy.CLONE, Remedy.NONE);
    assertThat(accuracy(after)).isGreaterThan(0.9).isGreaterThan(accuracy(before) + 0.1);
    assertThat(after.findings()).isEmpty();
  }

  /** With so many columns, the folds together fit their items long before they have learned. */
  @ParameterizedTest
  @CsvSource({"classes, false", "numbers, true", "tags, false"})
  void theResultOfFoldsKeepsALowRate(String label, boolean trees) throws IOException {
    SampleTraining.Items spread =
        (x, random) -> {
          int cluster = random.nextInt(3);
          IntStream.range(0, 20).forEach(i -> x[3 * i + cluster] += 1.2f);
          return label.equals("numbers") ? 400 + 100 * cluster : cluster;
        };
    SampleTraining wide =
        label.equals("tags")
            ? SampleTraining.tags(200, 3, spread)
            : SampleTraining.table(200, label.equals("numbers") ? 1 : 3, spread);
    wide.sizes(40, 10).with(Map.of("folds", 5L, "trees", trees));

    Assessment before = wide.learning(30, 2e-4).assess();
    Assessment after = wide.learning(30, 0.003).assess();

    assertThat(before.findings())
        .extracting(Finding::code)
        .startsWith("LEARNING_RATE_TOO_LOW")
        .isSubsetOf("LEARNING_RATE_TOO_LOW", "WORSE_THAN_GUESSING");
    assertThat(after.findings()).extracting(Finding::code).doesNotContain("LEARNING_RATE_TOO_LOW");
  }

  @Test
  void anUnusualRateThatWorksIsNoFault() throws IOException {
    assertThat(training.learning(15, 0.05).assess().findings()).isEmpty();
  }

  @Test
  void aLowRateIsNotBlamedForNoisyDataAfterALongRun() throws IOException {
    SampleTraining noisy = SampleTraining.table(4, 2, SampleTraining.clusters(2, 1));

    assertThat(noisy.learning(80, 0.0003).assess().findings()).noneMatch(Finding::concernsLearning);
  }

  @Test
  void aModelThatIsWorseThanGuessingIsToldSo() throws IOException {
    SampleTraining mostlyOneClass =
        SampleTraining.table(6, 4, (x, random) -> Math.max(0, random.nextInt(12) - 8));

    assertThat(mostlyOneClass.learning(2, 1e-6).assess().findings())
        .extracting(Finding::code)
        .containsExactly("LEARNING_RATE_TOO_LOW", "WORSE_THAN_GUESSING");
  }

  @Test
  void aLiveFindingIsWithdrawnAfterItsSteering() throws IOException {
    TrainingJob job = training.learning(15, 2e-5).job();
    Diagnosis diagnosis = new Diagnosis(job, AssessedTraining.USUAL);
    List<HyperparameterRequest> requests = new ArrayList<>();
    SteeringSource followsAdvice =
        () -> {
          if (requests.isEmpty()) {
            diagnosis.whileTraining().orElse(List.of()).stream()
                .map(finding -> finding.remedy().steerRequest().orElseThrow())
                .map(steer -> Objects.requireNonNull(steer.learningRate()))
                .forEach(rate ->
                    requests.add(
                        new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, rate, 1)));
          }
          return requests;
        };

    new Trainer(System::nanoTime).train(job, diagnosis, () -> false, followsAdvice).release();

    assertThat(requests).extracting(HyperparameterRequest::value).containsExactly(0.003);
    assertThat(diagnosis.whileTraining()).contains(List.of());
    assertThat(diagnosis.atTheEnd(Diagnosis.Fit.UNDERFITS, List.of())).isEmpty();
  }

  @Test
  void aResumedTrainingFindsTheSameWithoutWithdrawingIt() throws IOException {
    TrainingJob job = training.with(Map.of("layers", repeated("dense 16, sigmoid", 10))).job();
    Diagnosis first = new Diagnosis(job, AssessedTraining.USUAL);
    Trainer trainer = new Trainer(System::nanoTime);
    TrainingOutcome paused =
        trainer.train(job, first, () -> first.whileTraining().isPresent(), SteeringSource.none());
    TrainingJob resumed =
        job.resumingFrom(((TrainingOutcome.Stopped) paused).training().copyState(), List.of());
    paused.release();
    Diagnosis second = new Diagnosis(resumed, AssessedTraining.USUAL);

    trainer
        .train(resumed, second, () -> second.whileTraining().isPresent(), SteeringSource.none())
        .release();

    assertThat(List.of(first, second))
        .allSatisfy(diagnosis ->
            assertThat(diagnosis.whileTraining().orElseThrow())
                .extracting(Finding::code)
                .containsExactly("VANISHING_GRADIENTS"));
  }

  @Test
  void overfittingIsReportedWhileTheRunTrains() throws IOException {
    TrainingJob job =
        SampleTraining.table(20, 2, SampleTraining.clusters(2, 1.2f))
            .sizes(200, 200)
            .learning(60, 0.01)
            .job();
    Diagnosis diagnosis = new Diagnosis(job, AssessedTraining.USUAL);

    new Trainer(System::nanoTime)
        .train(job, diagnosis, () -> false, SteeringSource.none())
        .release();

    assertThat(diagnosis.whileTraining().orElseThrow())
        .extracting(Finding::code)
        .containsExactly("VALIDATION_LOSS_RISES");
  }

  @ParameterizedTest
  @CsvSource({"false, ENDS_TOO_EARLY, TOO_FEW_EPOCHS", "true, '', QUICK_RUN"})
  void aQuickRunIsNotWarnedOfItsLength(boolean quick, String live, String result)
      throws IOException {
    TrainingJob job = training.learning(3, 0.003).job();
    Diagnosis diagnosis = new Diagnosis(job, AssessedTraining.USUAL, quick, FailedSettings.NONE);
    new Trainer(System::nanoTime)
        .train(job, diagnosis, () -> false, SteeringSource.none())
        .release();
    Finding tooShort = FindingCode.TOO_FEW_EPOCHS.with(Remedy.moreEpochs(10), 3, 1, 20);

    assertThat(
            diagnosis.whileTraining().orElseThrow().stream()
                .map(Finding::code)
                .findFirst()
                .orElse(""))
        .isEqualTo(live);
    assertThat(diagnosis.unlessQuickRun(tooShort).code()).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({
    "last, 2, 0.6, true, true",
    "last, 2, 1.3, true, false",
    "last, 6, 0.6, false, false",
    "best, 2, 0.6, false, false"
  })
  void theLastNetworkIsPastItsBestIfThatCameEarly(
      String keep, int best, double loss, boolean pastBest, boolean useful) throws IOException {
    Diagnosis diagnosis =
        new Diagnosis(training.with(Map.of("keep", keep)).job(), AssessedTraining.USUAL);
    IntStream.rangeClosed(1, 8)
        .forEach(i -> diagnosis.epochDone(epoch(i, 0.7, i == best ? loss : loss + 0.1)));

    assertThat(diagnosis.isPastBest()).isEqualTo(pastBest);
    assertThat(diagnosis.wasOnceUseful()).isEqualTo(useful);
  }

  @ParameterizedTest
  @CsvSource({"best, 0", "last, 0.25"})
  void aModelOfAnEarlierEpochIsNotStillImproving(String keep, double gain) throws IOException {
    Diagnosis diagnosis =
        new Diagnosis(training.with(Map.of("keep", keep)).job(), AssessedTraining.USUAL);

    diagnosis.epochDone(epoch(1, 0.7, 0.8));
    diagnosis.epochDone(epoch(2, 0.6, 0.6));

    assertThat(diagnosis.recentGain()).isCloseTo(gain, Offset.offset(1e-9));
  }

  private static EpochReport epoch(int number, double accuracy, double loss) {
    EvaluationResult validation =
        new EvaluationResult(100, ScoreMetric.ACCURACY.of(accuracy), loss, List.of(), null, null);
    return new EpochReport(number, 2, 13L * number, loss, Optional.of(validation), 1, 1);
  }

  private static String repeated(String block, int count) {
    return String.join(", ", Collections.nCopies(count, block));
  }

  private static double accuracy(Assessment assessment) {
    return Objects.requireNonNull(assessment.estimate()).value();
  }
}
