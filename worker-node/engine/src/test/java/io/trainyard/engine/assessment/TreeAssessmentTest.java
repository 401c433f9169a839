package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.MemberScore;
import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.train.TrainingJob;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TreeAssessmentTest {
  private static final Map<String, Object> WITH_TREES = Map.of("folds", 3L, "trees", true);

  private static TrainingJob withDrawnTest(TrainingJob job) {
    return job.withGroups(job.groups().withDrawnTest());
  }

  /** The price jumps at thresholds of the first column; the other five are noise. */
  private static SampleTraining steps() {
    return SampleTraining.table(
            6, 1, (numbers, random) -> 300 + 400 * (Math.abs(Math.round(numbers[0])) % 2))
        .learning(3, 0.01)
        .sizes(300, 60);
  }

  @Test
  void treesLearnWhatTheNetworkCannotAndTheVerdictHoldsForNewItems() throws IOException {
    SampleTraining sample = steps().with(WITH_TREES);
    try (AssessedTraining run = sample.train(TreeAssessmentTest::withDrawnTest)) {
      List<MemberScore> members = run.assessment().members();
      assertThat(members)
          .extracting(MemberScore::member)
          .containsExactly("network", "boosted", "forest");
      assertThat(members.get(1).value()).isLessThan(members.get(0).value() / 2);
      assertThat(members.get(0).weight()).isLessThan(0.2);
      assertThat(run.estimate().items()).isEqualTo(420);
      assertThat(run.score(sample.sizes(0, 2000).items(Split.VALIDATION)))
          .isBetween(0.8 * run.estimate().low(), run.estimate().high());
      assertThat(run.assessment().importance().get(0).column()).isEqualTo("x0");
    }
  }

  @Test
  void oneNetworkIsScoredWithItsTreesOnTheTestItemsAlone() throws IOException {
    SampleTraining sample = steps().with(Map.of("trees", true));
    try (AssessedTraining run = sample.train(TreeAssessmentTest::withDrawnTest)) {
      double tested = run.score(sample.items(Split.TEST));
      assertThat(run.estimate().items()).isEqualTo(60);
      assertThat(run.estimate().value()).isCloseTo(tested, within(0.01));
      assertThat(run.test().score().value()).isCloseTo(tested, within(0.01));
      assertThat(tested).isLessThan(run.assessment().members().get(0).value() / 2);
    }
  }

  /** Labels are random, so a model knows only the items that it has learned. */
  @Test
  void foldsTrainOnDrawnTestItemsButAreNotTestedOnTheirTrainingItems() throws IOException {
    SampleTraining noise =
        SampleTraining.table(30, 2, (numbers, random) -> random.nextInt(2))
            .with(Map.of("folds", 5L))
            .learning(40, 0.01)
            .sizes(40, 60);
    try (AssessedTraining drawn = noise.train(TreeAssessmentTest::withDrawnTest);
        AssessedTraining given = noise.train(UnaryOperator.identity())) {
      assertThat(drawn.score(noise.items(Split.TEST))).isGreaterThan(0.9);
      assertThat(given.score(noise.items(Split.TEST))).isLessThan(0.7);
      assertThat(drawn.test().items()).isEqualTo(60);
      assertThat(drawn.test().score().value()).isLessThan(0.7);
      assertThat(drawn.estimate().beatsBaseline()).isFalse();
    }
  }

  @Test
  void treesLearnFromACategoryWhoseValuesAreAllRare() throws IOException {
    List<InputColumn> codes =
        IntStream.range(0, 100).mapToObj(code -> SampleTraining.number("is" + code)).toList();
    SampleTraining.Items oneHot =
        (numbers, random) -> {
          int code = random.nextInt(numbers.length);
          Arrays.fill(numbers, 0);
          numbers[code] = 1;
          return 300 + 200 * (code % 3);
        };
    Assessment assessment =
        SampleTraining.table(codes, 1, oneHot)
            .with(Map.of("trees", true))
            .learning(1, 0.001)
            .sizes(800, 100)
            .assess();

    assertThat(assessment.members().get(1).value()).isLessThan(40);
  }

  @Test
  void rareValuesTellAllOfManyClassesApart() throws IOException {
    List<InputColumn> codes =
        IntStream.range(0, 40).mapToObj(code -> SampleTraining.number("is" + code)).toList();
    SampleTraining.Items oneHot =
        (numbers, random) -> {
          int code = random.nextInt(numbers.length);
          Arrays.fill(numbers, 0);
          numbers[code] = 1;
          return code % 20;
        };
    SampleTraining sample = SampleTraining.table(codes, 20, oneHot).with(Map.of("trees", true));

    assertThat(sample.learning(1, 0.001).sizes(600, 100).assess().members().get(2).value())
        .isGreaterThan(0.95);
  }

  @Test
  void balancedClassWeightsActOnTheTreesToo() throws IOException {
    SampleTraining.Items twoRare =
        (numbers, random) -> {
          int label = Math.max(0, random.nextInt(20) - 17);
          numbers[label] += 1.2f;
          return label;
        };
    SampleTraining sample =
        SampleTraining.table(4, 3, twoRare).with(WITH_TREES).learning(3, 0.01).sizes(900, 200);

    List<ClassFigures> plain = sample.assess().classes();
    List<ClassFigures> balanced =
        sample.with(Map.of("classWeights", "balanced")).assess().classes();

    for (int rare : List.of(1, 2)) {
      assertThat(plain.get(rare).recall()).isLessThan(0.4);
      assertThat(balanced.get(rare).recall()).isGreaterThan(0.5);
    }
  }

  @Test
  void theModelFileDoesNotDependOnTheThreads() throws IOException {
    assertThat(fileOn(5)).isEqualTo(fileOn(1));
  }

  private static byte[] fileOn(int threads) throws IOException {
    SampleTraining sample =
        SampleTraining.table(4, 3, SampleTraining.clusters(3, 2))
            .with(WITH_TREES)
            .learning(2, 0.01)
            .sizes(100, 20);
    ComputeThreads before = new ComputeThreads(threads).install();
    try (AssessedTraining run = sample.train(TreeAssessmentTest::withDrawnTest)) {
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      ModelFile.write(run.training().model(), file);
      return file.toByteArray();
    } finally {
      before.install().close();
    }
  }
}
