package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FoldAssessmentTest {

  private static final Map<String, Object> FOLDS = Map.of("folds", 5L);

  @Test
  void everyItemCountsOnceAndTheIntervalHoldsTheScoreOnNewItems() throws IOException {
    SampleTraining sample =
        SampleTraining.table(4, 3, SampleTraining.clusters(3, 2)).with(FOLDS).learning(8, 0.01);

    try (AssessedTraining run = sample.sizes(200, 50).train(UnaryOperator.identity())) {
      assertThat(run.estimate().items()).isEqualTo(300);
      assertThatAllViewsAgree(run.assessment());
      assertThat(run.score(sample.sizes(0, 3000).items(Split.TEST)))
          .isBetween(run.estimate().low(), run.estimate().high());
    }
  }

  @Test
  void theAssessmentDoesNotDependOnTheThreads() throws IOException {
    Assessment alone = assessmentOn(1);

    assertThat(alone.importance()).hasSize(4);
    assertThat(assessmentOn(5)).isEqualTo(alone);
  }

  private static Assessment assessmentOn(int threads) throws IOException {
    SampleTraining sample =
        SampleTraining.table(4, 3, SampleTraining.clusters(3, 2)).with(FOLDS).learning(60, 0.01);
    ComputeThreads before = new ComputeThreads(threads).install();
    try (AssessedTraining run = sample.sizes(200, 50).train(UnaryOperator.identity())) {
      return run.assessment();
    } finally {
      before.install().close();
    }
  }

  @Test
  void aSplitByTimeIsScoredByItsLatestItems() throws IOException {
    ItemGroups byTime = ItemGroups.of(IntStream.range(0, 300).toArray(), 200, 50, true);
    SampleTraining sample =
        SampleTraining.table(4, 3, SampleTraining.clusters(3, 2))
            .with(FOLDS)
            .learning(3, 0.01)
            .sizes(200, 50);

    try (AssessedTraining run = sample.train(job -> job.withGroups(byTime))) {
      assertThat(run.estimate().items()).isEqualTo(50);
      assertThatAllViewsAgree(run.assessment());
    }
  }

  @Test
  void aClearlyHarderTestSetIsNotDrownedInTheFolds() throws IOException {
    SampleTraining easy =
        SampleTraining.table(4, 3, SampleTraining.clusters(3, 5))
            .with(FOLDS)
            .learning(8, 0.01)
            .sizes(200, 50);
    SplitData hard =
        SampleTraining.table(4, 3, SampleTraining.clusters(3, 1)).sizes(0, 50).split(Split.TEST);

    try (AssessedTraining run =
        easy.train(job ->
            TrainingJob.of(
                job.layout(), job.hyperparameters(), job.training(), job.validation(), hard))) {
      assertThat(run.estimate().items()).isEqualTo(50);
      assertThat(run.estimate().high()).isLessThan(0.85);
      assertThatAllViewsAgree(run.assessment());
    }
  }

  private static void assertThatAllViewsAgree(Assessment assessment) {
    Estimate estimate = Objects.requireNonNull(assessment.estimate());
    assertThat(Estimate.ofConfusion(assessment.confusionMatrix().orElseThrow()))
        .extracting(Estimate::items, Estimate::value)
        .containsExactly(estimate.items(), estimate.value());
    assertThat(assessment.mistakes().total())
        .isEqualTo(Math.round(estimate.items() * (1 - estimate.value())));
    assertThat(assessment.mistakes().items())
        .extracting(AssessedItem::place)
        .containsAll(
            assessment.confusion().stream()
                .filter(cell -> cell.actual() != cell.predicted())
                .flatMap(cell -> cell.examples().stream())
                .toList());
  }

  @Test
  void theRowsOfAFoldAreShuffledForTheNetworkThatWasNotTrainedOnThem() throws IOException {
    SampleTraining noise =
        SampleTraining.table(8, 2, SampleTraining.clusters(2, 0))
            .with(FOLDS)
            .learning(120, 0.01)
            .sizes(80, 20);

    try (AssessedTraining run = noise.train(UnaryOperator.identity())) {
      assertThat(run.score(noise.items(Split.TRAINING))).isGreaterThan(0.9);
      assertThat(run.assessment().importance()).hasSize(8).allMatch(column -> column.loss() < 0.1);
    }
  }

  @Test
  void theGainOfAveragingIsTheErrorThatItSavesOnTheTestItems() throws IOException {
    SampleTraining sample =
        SampleTraining.table(10, 1, (x, random) -> 500 + 60 * x[0] + 50 * random.nextGaussian())
            .with(FOLDS)
            .learning(60, 0.01)
            .sizes(100, 100);

    try (AssessedTraining run = sample.train(UnaryOperator.identity())) {
      ItemPredictor answers = new ItemPredictor(run.training());
      List<AssessmentItemReader.Item> fresh = sample.items(Split.TEST);
      double single =
          run.training().model().networks().stream()
              .mapToDouble(
                  network -> SampleMean.errorOf(answers.score(List.of(network), fresh)).value())
              .average()
              .orElseThrow();

      assertThat(EnsembleGain.of(run.training(), answers, List.of()))
          .isGreaterThan(0.03)
          .isCloseTo(1 - run.score(fresh) / single, within(1e-4));
    }
  }
}
