package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.choice.SharingGain.Part;
import io.trainyard.node.choice.SharingGain.Times;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharingGainTest {
  private static final TrainingData PICTURES = ExampleData.pictures(50_000, 32, 3);
  private final FakeResources cluster = new FakeResources();

  private static FreeComputers free(int count) {
    return new FreeComputers(Collections.nCopies(count, 2), 100);
  }

  private static Times times(FreeComputers free, int maxComputers) {
    List<Part> parts = List.of(new Part(10, 1, 0), new Part(540, maxComputers, 0.7));
    return new SharingGain(free).of(parts, 125_000_000);
  }

  @Test
  void addsTheStartToTheTrainingOrToOneCopyOfTheData() {
    long expected = Math.round(SharingGain.START_SECONDS + 10 + 540 / 7.3);

    assertThat(times(free(10), 10)).isEqualTo(new Times(550, expected, 10, 10));
    assertThat(times(new FreeComputers(free(10).threads(), 5), 10).seconds())
        .isEqualTo(Math.round(SharingGain.START_SECONDS + 200));
  }

  @Test
  void aComputerCountsByItsThreadsRelativeToTheOwner() {
    assertThat(times(new FreeComputers(List.of(2, 8), 100), 10).seconds())
        .isEqualTo(times(free(5), 10).seconds());
  }

  @Test
  void promisesNothingIfTheDataTakesLongerThanTheRun() {
    Times slow = times(new FreeComputers(List.of(2, 2, 2), 1), 10);

    assertThat(slow.seconds()).isEqualTo(550);
    assertThat(slow.comparison()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10 | with the ten computers that are free. | mit den zehn freien Computern etwa 2.",
        "30 | with 10 of the 30 computers that are free. It cannot be divided further. | mit 10 der 30 freien Computer etwa 2."
      })
  void comparesBothTimes(int free, String english, String german) {
    CodedReason reason = new Times(540, 110, 10, free).comparison().orElseThrow();

    assertThat(reason.sentence()).isEqualTo("The run takes about 9 minutes alone, or 2 " + english);
    assertThat(Sentences.forWindow(Locale.GERMAN).find(reason).orElseThrow()).contains(german);
  }

  @Test
  void aLongRunGetsTheSentenceOnlyIfItCanGetHelpers() {
    cluster.free = free(4);
    assertThat(notice(TaskRequest.DEFAULTS)).contains("minutes alone, or", "the four computers");
    assertThat(notice(TaskRequest.DEFAULTS.withEpochs(30))).contains("minutes alone, or");
    assertThat(notice(TaskRequest.DEFAULTS.withWorkers(2))).doesNotContain("alone");

    cluster.free = free(1);
    assertThat(notice(TaskRequest.DEFAULTS)).contains("Training takes").doesNotContain("alone");
  }

  @ParameterizedTest
  @CsvSource({"1, 7", "2, 7", "3, 9", "4, 9", "10, 9"})
  void manyFreeComputersGetTheSettingsOfMoreEpochs(int computers, int epochs) {
    cluster.free = free(computers);

    assertThat(run(TaskRequest.DEFAULTS).hyperparameters())
        .isEqualTo(run(TaskRequest.DEFAULTS.withEpochs(epochs)).hyperparameters());
    assertThat(notice(TaskRequest.DEFAULTS).contains(epochs + " epochs instead of 7"))
        .isEqualTo(epochs > 7);
  }

  @Test
  void theEpochsStayIfTheyOrTheWorkersAreGivenOrIfSharingGainsNoTime() {
    cluster.free = free(10);
    assertThat(run(TaskRequest.DEFAULTS.withEpochs(7)).hyperparameters().epochs()).isEqualTo(7);
    assertThat(run(TaskRequest.DEFAULTS.withWorkers(10)).hyperparameters().epochs()).isEqualTo(7);

    cluster.free = new FreeComputers(List.of(32, 1, 1, 1, 1, 1), 100);
    assertThat(run(TaskRequest.DEFAULTS).hyperparameters().epochs()).isEqualTo(7);
  }

  @Test
  void theQuickRunDoesNotGrowWithTheEpochsOfManyComputers() {
    cluster.free = new FreeComputers(Collections.nCopies(10, 1), 100);

    Recommendation usual =
        Objects.requireNonNull(cluster.settings().defaults(PICTURES).recommended());

    assertThat(usual.hyperparameters().epochs()).isEqualTo(9);
    assertThat(Objects.requireNonNull(usual.quick()).hyperparameters().epochs()).isLessThan(7);
  }

  private TrainingSpec run(TaskRequest request) {
    GivenSettings given = GivenSettings.of(request);
    TrainingSpec spec = cluster.settings().complete(ModelType.CNN, request, given, PICTURES);
    return cluster.settings().fitToFreeComputers(spec, given, PICTURES);
  }

  private String notice(TaskRequest request) {
    return Objects.requireNonNull(run(request).choice()).reason();
  }

  @Test
  void freeComputersShortenTrainingAndEncodingButNotTheTimesForSearches() {
    for (TrainingData data : List.of(PICTURES, ExampleData.pictures(2000, 224, 3))) {
      cluster.free = free(1);
      ExpectedTimes one = expected(data);
      cluster.free = free(10);

      assertThat(expected(data).recommendedSeconds()).isLessThan(one.recommendedSeconds() / 2);
      assertThat(expected(data).alone()).isEqualTo(one);
    }
  }

  @Test
  void aSmallTableGainsNothing() {
    cluster.free = free(10);
    ExpectedTimes times = expected(ExampleData.table(500));

    assertThat(times.recommendedSeconds())
        .isEqualTo(Objects.requireNonNull(times.alone()).recommendedSeconds());
  }

  @Test
  void everyKindOfDataHasATimeWithFreeComputers() {
    cluster.free = free(10);

    assertThat(
            List.of(
                ExampleData.forecast(),
                ExampleData.recordings(5000, 128),
                ExampleData.table(5000, true),
                ExampleData.drawings(3)))
        .allSatisfy(data -> assertThat(expected(data).recommendedSeconds()).isPositive());
  }

  private ExpectedTimes expected(TrainingData data) {
    return Objects.requireNonNull(cluster.settings().defaults(data).expected());
  }
}
