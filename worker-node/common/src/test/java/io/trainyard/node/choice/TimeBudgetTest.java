package io.trainyard.node.choice;

import static io.trainyard.contract.run.ModelType.CNN;
import static io.trainyard.contract.run.ModelType.LSTM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeBudgetTest {
  private static final TrainingData LIKE_CIFAR = ExampleData.pictures(60_000, 32, 3);

  private final FakeResources cluster = new FakeResources();

  @Test
  void moreTimeBuysAWiderNetworkThatStillGetsItsEpochs() {
    List<TrainingSpec> runs =
        Stream.of("1m", "8m", "40m", "5h").map(time -> run(null, time, LIKE_CIFAR)).toList();

    assertThat(runs)
        .extracting(run -> parameters(run, LIKE_CIFAR))
        .isSorted()
        .doesNotHaveDuplicates();
    for (TrainingSpec run : runs.subList(1, runs.size())) {
      long budget = TimeText.secondsOf(run.hyperparameters());
      assertThat(TrainingTime.on(LIKE_CIFAR, cluster).seconds(CNN, run.hyperparameters()))
          .isBetween(budget * 3 / 4, budget);
      assertThat(run.hyperparameters().epochs()).isGreaterThanOrEqualTo(4);
    }
  }

  @Test
  void moreComputersBuyAWiderNetworkInTheSameTime() {
    TrainingSpec alone = run(null, "10m", LIKE_CIFAR);
    cluster.free = new FreeComputers(Collections.nCopies(10, 2), 100);

    TrainingSpec shared = run(null, "10m", LIKE_CIFAR);

    assertThat(parameters(shared, LIKE_CIFAR)).isGreaterThan(2 * parameters(alone, LIKE_CIFAR));
    assertThat(shared.hyperparameters().additional()).containsEntry("time", "10m");
  }

  @Test
  void manyComputersGetAWiderNetworkOnlyWithTheEpochsThatMakeUpForLargeSteps() {
    cluster.free = new FreeComputers(Collections.nCopies(10, 2), 100);
    TrainingSpec standard = run(null, "standard", LIKE_CIFAR);

    List<TrainingSpec> wider =
        IntStream.rangeClosed(1, 20)
            .mapToObj(i -> run(null, 15 * i + "s", LIKE_CIFAR))
            .filter(run -> parameters(run, LIKE_CIFAR) > parameters(standard, LIKE_CIFAR))
            .toList();

    assertThat(standard.hyperparameters().epochs()).isEqualTo(9);
    assertThat(wider)
        .map(run -> run.hyperparameters().epochs())
        .isNotEmpty()
        .allMatch(epochs -> epochs >= 9);
  }

  @Test
  void aFasterProcessorBuysAWiderNetworkAndShortensTheOfferedTimes() {
    TrainingSpec slow = run(null, "10m", LIKE_CIFAR);
    long best = TimeText.secondsOf(run(null, "best", LIKE_CIFAR).hyperparameters());
    cluster.speed = 3;

    assertThat(parameters(run(null, "10m", LIKE_CIFAR), LIKE_CIFAR))
        .isGreaterThan(parameters(slow, LIKE_CIFAR));
    assertThat(TimeText.secondsOf(run(null, "best", LIKE_CIFAR).hyperparameters()))
        .isLessThan(best / 2);
  }

  @Test
  void quickAndBestBecomeTimesAroundThatOfTheStandardRun() {
    TrainingSpec standard = run(null, "standard", LIKE_CIFAR);
    long seconds = TrainingTime.on(LIKE_CIFAR, cluster).seconds(CNN, standard.hyperparameters());

    assertThat(standard.hyperparameters().additional()).doesNotContainKey("time");
    assertThat(TimeText.secondsOf(run(null, "quick", LIKE_CIFAR).hyperparameters()))
        .isBetween(seconds / 6, seconds / 3);
    assertThat(TimeText.secondsOf(run(null, "best", LIKE_CIFAR).hyperparameters()))
        .isBetween(4 * seconds, 6 * seconds);
  }

  @Test
  void givenSettingsStay() {
    TaskRequest request =
        TaskRequest.DEFAULTS
            .withSeed(3L)
            .withAdditional(Map.of("time", "40m", "layers", "resnet-8", "shift", 0.2));

    Hyperparameters chosen = run(null, request, LIKE_CIFAR).hyperparameters();

    assertThat(chosen.seed()).isEqualTo(3);
    assertThat(chosen.additional()).containsAllEntriesOf(request.additional());
  }

  @Test
  void greyPicturesGetTheConvnetIfThereIsTimeForIt() {
    TrainingData digits = ExampleData.drawings(70_000);

    assertThat(Objects.requireNonNull(run(null, "10m", digits).choice()).reason())
        .contains("--mirror true");
    assertThat(run(null, "30s", digits).hyperparameters().additional()).doesNotContainKey("layers");
    assertThat(run(null, "10m", digits).hyperparameters().additional())
        .containsEntry("optimizer", "muon");
  }

  @Test
  void otherNetworksTrainLongerWithAFallingRateAndSayIfTheyEndSooner() {
    TrainingData few = ExampleData.drawings(2000);

    TrainingSpec run = run(LSTM, "5h", few);

    assertThat(run.hyperparameters().additional())
        .containsEntry("schedule", "cosine")
        .containsEntry("keep", "best");
    assertThat(notes(run, few, "time"))
        .containsExactly(SettingNote.TIMED.code(), SettingNote.TIME_TO_SPARE.code());
  }

  @Test
  void modelsThatCannotFollowTheClockKeepTheirSettingsAndSaySo() {
    for (TrainingData data :
        List.of(
            ExampleData.table(500),
            ExampleData.forecast(),
            ExampleData.pictures(300, 224, 3),
            ExampleData.recordings(200, 100))) {
      TrainingSpec run = run(null, "30m", data);

      assertThat(run).isEqualTo(run(null, TaskRequest.DEFAULTS, data));
      assertThat(notes(run, data, "time")).containsExactly(SettingNote.IDLE_TIME.code());
    }
  }

  @Test
  void theTimeWinsOverGivenEpochsWithAWarning() {
    TrainingSpec run =
        run(
            null,
            TaskRequest.DEFAULTS.withEpochs(1).withAdditional(Map.of("time", "40m")),
            LIKE_CIFAR);

    assertThat(run).isEqualTo(run(null, "40m", LIKE_CIFAR));
    assertThat(notes(run, LIKE_CIFAR, "time", "epochs")).contains(SettingNote.IDLE_EPOCHS.code());
  }

  @Test
  void settingsOfTheChoiceDoNotReachTheChosenNetwork() {
    TrainingData photos = ExampleData.pictures(20_000, 64, 3);
    Map<String, Object> scratch = Map.of("encoder", "none");

    assertThat(run(null, TaskRequest.DEFAULTS.withAdditional(scratch), photos).model())
        .isEqualTo(CNN);
    assertThat(
            run(null, TaskRequest.DEFAULTS.withAdditional(scratch).withTime("1h"), photos).model())
        .isEqualTo(CNN);
    assertThat(
            run(
                    null,
                    TaskRequest.DEFAULTS.withAdditional(Map.of("mirrorAveraging", false)),
                    ExampleData.pictures(300, 224, 3))
                .hyperparameters()
                .additional())
        .containsKey("encoder");
  }

  @ParameterizedTest
  @ValueSource(ints = {1000, 5000, 20_000, 60_000})
  void theTimeOfTheStandardRunGivesItsNetwork(int pictures) {
    TrainingData data = ExampleData.pictures(pictures, 32, 3);
    TrainingSpec standard = run(CNN, "standard", data);
    long seconds = TrainingTime.on(data, cluster).seconds(CNN, standard.hyperparameters());

    assertThat(parameters(run(CNN, seconds + "s", data), data))
        .isEqualTo(parameters(standard, data));
  }

  @Test
  void aSearchRefusesATime() {
    TaskRequest common = TaskRequest.DEFAULTS;
    GivenSettings varied = GivenSettings.ofTrials(common, Map.of("time", "1m,2m"));

    assertThatThrownBy(() -> cluster.settings().complete(CNN, common, varied, null))
        .hasMessageContaining("minutes of the whole search");
  }

  private TrainingSpec run(@Nullable ModelType model, String time, TrainingData data) {
    return run(model, TaskRequest.DEFAULTS.withAdditional(Map.of("time", time)), data);
  }

  private TrainingSpec run(@Nullable ModelType model, TaskRequest request, TrainingData data) {
    GivenSettings given = GivenSettings.of(request);
    TrainingSpec run = cluster.settings().complete(model, request, given, data);
    DatasetCompatibility.check(run, data);
    return cluster.settings().fitToFreeComputers(run, given, data);
  }

  private static long parameters(TrainingSpec run, TrainingData data) {
    return data.layout(run.model(), run.hyperparameters()).parameterCount();
  }

  private static List<String> notes(TrainingSpec run, TrainingData data, String... given) {
    return new IdleSettings(run, List.of(given), data)
        .warnings().stream().map(CodedReason::code).toList();
  }
}
