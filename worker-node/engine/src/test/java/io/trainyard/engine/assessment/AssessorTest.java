package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.model.KnownPredictions;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AssessorTest {

  @Test
  void oneNetworkIsScoredByItsTestItemsAlone() throws IOException {
    Assessment assessment =
        SampleTraining.table(4, 3, SampleTraining.clusters(3, 2)).sizes(300, 200).assess();
    Estimate estimate = Objects.requireNonNull(assessment.estimate());

    assertThat(estimate.items()).isEqualTo(200);
    assertThat(assessment.classes().stream().mapToLong(ClassFigures::correct).sum())
        .isEqualTo(Math.round(200 * estimate.value()));
    assertThat(assessment.curve()).isNull();
    assertThat(assessment.points()).isEmpty();
  }

  @Test
  void aColumnOfCategoriesIsShuffledAsAWhole() throws IOException {
    List<InputColumn> columns =
        List.of(
            SampleTraining.number("noise"),
            new InputColumn.CategoryInput(
                "colour",
                List.of("red", "green", "blue"),
                "red",
                List.of(),
                "red",
                List.of(),
                null),
            SampleTraining.number("size"));
    SampleTraining.Items items =
        (x, random) -> {
          int colour = random.nextInt(3);
          IntStream.range(0, 3).forEach(i -> x[1 + i] = i == colour ? 1 : 0);
          return 400 + 100 * colour + 20 * x[4];
        };

    Assessment assessment = SampleTraining.table(columns, 1, items).assess();

    assertThat(assessment.importance())
        .extracting(ColumnImportance::column)
        .containsExactly("colour", "size", "noise");
    // Two random colours are 8/9 of a step apart on average.
    assertThat(assessment.importance().get(0).loss()).isCloseTo(89, within(10.0));
    assertThat(assessment.importance().get(2).loss()).isCloseTo(0, within(1.0));
    assertThat(Objects.requireNonNull(assessment.estimate()).r2()).isGreaterThan(0.99);
    assertThat(assessment.points())
        .hasSize(400)
        .allMatch(point -> Math.abs(point.actual() - point.predicted()) < 30);
  }

  @Test
  void anOverfittedColumnIsNotImportant() throws IOException {
    Assessment assessment =
        SampleTraining.table(8, 2, SampleTraining.clusters(2, 0))
            .sizes(60, 400)
            .learning(200, 0.01)
            .assess();

    assertThat(assessment.importance()).hasSize(8).allMatch(column -> column.loss() < 0.08);
  }

  @Test
  void swappedLabelsLeadTheDoubtfulOnes() throws IOException {
    SampleTraining training = SampleTraining.table(5, 4, withSwappedLabels()).learning(10, 0.01);
    List<AssessedItem.Place> swapped =
        Stream.of(Split.values())
            .flatMap(split -> training.items(split).stream())
            .filter(item -> item.features()[item.classIndex()] < 4)
            .map(item -> item.position().place())
            .toList();

    List<AssessedItem> doubtful = training.assess().doubtfulLabels().items();

    assertThat(swapped).hasSizeBetween(40, 80);
    assertThat(
            doubtful.stream()
                .limit(swapped.size())
                .map(AssessedItem::place)
                .filter(swapped::contains))
        .hasSizeGreaterThan(swapped.size() * 9 / 10);
  }

  @Test
  void aConfirmedLabelIsNotDoubtful() throws IOException {
    SampleTraining training = SampleTraining.table(5, 4, withSwappedLabels()).learning(10, 0.01);

    try (AssessedTraining run =
        training.train(job ->
            job.withGroups(
                job.groups().withConfirmed(IntStream.range(0, (int) job.training().items()))))) {
      assertThat(run.assessment().doubtfulLabels().items())
          .isNotEmpty()
          .noneMatch(item -> item.place().split().equalsIgnoreCase("training"));
    }
  }

  @Test
  void aWildNumberIsADoubtfulLabel() throws IOException {
    SampleTraining training =
        SampleTraining.table(
            2,
            1,
            (x, random) ->
                random.nextInt(200) == 0 ? 1200 : 500 + 80 * x[0] + 10 * random.nextGaussian());

    Assessment assessment = training.sizes(400, 1000).assess();

    assertThat(assessment.doubtfulLabels().items())
        .isNotEmpty()
        .extracting(AssessedItem::actual)
        .containsOnly("1200");
    assertThat(assessment.mistakes().items().get(0).actual()).isEqualTo("1200");
  }

  @Test
  void theFirstMistakesShowEachKind() throws IOException {
    List<AssessedItem> mistakes =
        SampleTraining.table(2, 2, SampleTraining.clusters(2, 1))
            .sizes(400, 800)
            .assess()
            .mistakes()
            .items();

    assertThat(mistakes)
        .hasSize(100)
        .allMatch(item -> !item.actual().equals(item.predicted()) && item.similar().isEmpty());
    assertThat(mistakes.subList(0, 2))
        .extracting(AssessedItem::actual)
        .containsExactlyInAnyOrder("class 0", "class 1");
    assertThat(
            mistakes.stream()
                .filter(item -> item.actual().equals("class 0"))
                .map(AssessedItem::probability)
                .toList())
        .isSortedAccordingTo(Comparator.reverseOrder());
  }

  @Test
  void aWrongPictureComesWithTheNearestTrainingPictures() throws IOException {
    SampleTraining training =
        new SampleTraining(
            ItemShape.of(3, 3),
            4,
            PicturePreparation.of(PicturePreparation.Fit.PAD),
            withSwappedLabels());

    Assessment assessment = training.assess();

    AssessedItem.Place place = assessment.mistakes().items().get(0).place();
    float[] picture =
        training
            .items(Split.valueOf(place.split().toUpperCase(Locale.ROOT)))
            .get((int) place.index())
            .features();
    assertThat(assessment.mistakes().items().get(0).similar())
        .isEqualTo(
            training.items(Split.TRAINING).stream()
                .sorted(
                    Comparator.comparingDouble(other ->
                        IntStream.range(0, 9)
                            .mapToDouble(i -> Math.pow(picture[i] - other.features()[i], 2))
                            .sum()))
                .limit(3)
                .map(other -> other.position().place())
                .toList());
    assertThat(assessment.doubtfulLabels().items())
        .noneMatch(item -> item.similar().contains(item.place()));
    assertThat(assessment.importance()).isEmpty();
  }

  @Test
  void theSameTrainingGivesTheSameBytes() throws IOException {
    SampleTraining training =
        SampleTraining.table(3, 2, SampleTraining.clusters(2, 1)).learning(3, 0.01);

    byte[] json = Json.bytes(training.assess());

    assertThat(Json.bytes(training.assess())).isEqualTo(json);
    assertThat(Json.bytes(Json.readStrict(json, Assessment.class))).isEqualTo(json);
  }

  @Test
  void aSplitOfOneItemIsEnough() throws IOException {
    Assessment assessment =
        SampleTraining.table(2, 1, (x, random) -> 30_000).sizes(32, 1).learning(1, 0.01).assess();

    assertThat(Objects.requireNonNull(assessment.estimate()).r2()).isNull();
    assertThat(Json.text(assessment)).doesNotContain("NaN", "Infinity");
  }

  @Test
  void aStepCanEndIt() throws IOException {
    SampleTraining sample =
        SampleTraining.table(2, 2, SampleTraining.clusters(2, 1)).learning(1, 0.01);
    Runnable cancel =
        () -> {
          throw new IllegalStateException("cancelled");
        };

    try (AssessedTraining run = sample.train(UnaryOperator.identity())) {
      FinishedTraining was = run.training();
      FinishedTraining cancelled =
          new FinishedTraining(
              was.model(),
              was.job(),
              was.heldOut(),
              KnownPredictions.NONE,
              new DatasetLabels(was.job(), 0, KnownLeaks.NONE),
              cancel);

      assertThatThrownBy(() ->
              Assessor.assess(
                  cancelled,
                  new Diagnosis(was.job(), was.job().hyperparameters()),
                  DataChanges.NONE))
          .hasMessage("cancelled");
    }
  }

  private static SampleTraining.Items withSwappedLabels() {
    return (x, random) -> {
      int label = (int) SampleTraining.clusters(4, 8).label(x, random);
      return random.nextInt(20) == 0 ? (label + 1 + random.nextInt(3)) % 4 : label;
    };
  }
}
