package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunViews;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubmissionServiceTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final FakeResources means = new FakeResources();
  private final SubmissionService submissions =
      new SubmissionService(journal, datasets, means.settings(), new ManualTimer());

  private Run submit(ModelType model, TaskRequest request) {
    return journal.scenario.run(submissions.submit(model, request, "key").runId());
  }

  private void storeTable() {
    datasets.kind = DatasetManifest.TABULAR_CLASSIFICATION;
    datasets.itemShape = List.of(4);
  }

  @Test
  void missingSettingsFitTheDataset() {
    storeTable();
    TaskRequest request =
        new TaskRequest(null, 7, null, null, null, null, null, null, null, Map.of());

    Hyperparameters settings = submit(ModelType.MLP, request).spec().training().hyperparameters();

    Hyperparameters fitting = Hyperparameters.defaultsOf(ModelType.MLP, datasets.find("mnist"));
    assertThat(settings).isEqualTo(fitting.withEpochs(7));
    assertThat(settings.batchSize()).isLessThan(128);
  }

  /** Stored runs have such hashes, by which a repeated request is recognised. */
  @Test
  void theHashOfARequestDoesNotDependOnTheDataset() {
    Run first = submit(ModelType.MLP, TaskRequest.DEFAULTS);
    storeTable();

    assertThat(submit(ModelType.MLP, TaskRequest.DEFAULTS).id()).isEqualTo(first.id());
    assertThat(first.submission().requestHash())
        .isEqualTo("fc06a90bf367917205e4349993b4b84b79fd3062aa4599423776217bed231d8a");
  }

  @Test
  void aNetworkThatDoesNotFitIntoAWorkerIsRefusedBeforeTheRunStarts() {
    storeTable();
    Hyperparameters large =
        new Hyperparameters(1, 1, 0.1, 1, Map.of("units", List.of(4096, 4096, 4096)));
    TaskRequest request =
        new TaskRequest(null, 1, 1, 0.1, 1L, null, null, null, null, large.additional());

    assertThatThrownBy(() -> submit(ModelType.MLP, request))
        .hasMessageContaining("at most 32,000,000 fit into the memory of a worker");
    assertThat(journal.appended).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCnnThatIsTooDeepForMnistIsRefusedAlsoBeforeMnistIsStored(boolean stored) {
    if (!stored) {
      datasets.idByName.clear();
    }
    Map<String, Object> deep = Map.of("filters", List.of(16, 32, 64, 128, 256));
    CloneRequest deeper =
        new CloneRequest(null, null, null, null, null, null, null, null, null, null, deep);
    submissions.check(ModelType.CNN, TaskRequest.DEFAULTS);
    String usual = submit(ModelType.CNN, TaskRequest.DEFAULTS).id();

    Stream.<ThrowingCallable>of(
            () -> submissions.submit(ModelType.CNN, with(deep), null),
            () -> submissions.submit(null, with(deep), null),
            () -> submissions.check(ModelType.CNN, with(deep)),
            () -> submissions.cloneRun(usual, deeper, null))
        .forEach(
            call -> assertThatThrownBy(call).hasMessageContaining("at least 94 rows and columns"));
    assertThat(journal.appended).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"2, true", "8, true", "9, false", "64, false"})
  void aSmallDatasetRefusesMoreWorkersThanABatchHasItems(int workers, boolean accepted) {
    datasets.trainingItems = 40;
    TaskRequest request =
        new TaskRequest(null, null, 8, null, null, workers, null, null, null, Map.of());

    if (accepted) {
      assertThat(submit(ModelType.MLP, request).spec().training().workers()).isEqualTo(workers);
    } else {
      assertThatThrownBy(() -> submit(ModelType.MLP, request))
          .hasMessageContaining("from 1 to 8, the batch size, not " + workers);
      assertThat(journal.appended).isEmpty();
    }
  }

  /** Without a chosen batch size, the default for the small dataset counts. */
  @Test
  void theDefaultBatchOfASmallDatasetLimitsItsWorkers() {
    datasets.trainingItems = 40;
    TaskRequest request =
        new TaskRequest(null, null, null, null, null, 64, null, null, null, Map.of());

    assertThatThrownBy(() -> submit(ModelType.MLP, request))
        .hasMessageContaining(", the batch size, not 64");
    assertThat(journal.appended).isEmpty();
  }

  @Test
  void aModelThatCannotLearnATableIsRefusedWithTheOneThatCan() {
    storeTable();

    assertThatThrownBy(() -> submit(ModelType.CNN, TaskRequest.DEFAULTS))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.UNSUPPORTED_SHAPE))
        .hasMessageContaining("it needs images")
        .hasMessageEndingWith("Use an MLP for this table.");
    assertThat(journal.appended).isEmpty();
  }

  @Test
  void anMlpIsNotRecommendedForATableThatItCannotLearnEither() {
    storeTable();
    datasets.classes = 1;

    assertThatThrownBy(() -> submit(ModelType.CNN, TaskRequest.DEFAULTS))
        .hasMessageEndingWith("classes, not 1.");
  }

  @ParameterizedTest
  @CsvSource({
    "patience, 3, patience needs a dataset with validation items.",
    "keep, best, keep can only be best for a dataset with validation items."
  })
  void settingsThatNeedValidationItemsAreRefusedWithoutThem(
      String key, String value, String message) {
    datasets.validationItems = 0;

    assertRefused(ModelType.MLP, key, value, message);
  }

  @ParameterizedTest
  @CsvSource({"shift, 0.1", "rotation, 5", "zoom, 0.1", "mirror, true", "brightness, 0.2"})
  void tablesCannotBeAugmented(String key, String value) {
    storeTable();

    assertRefused(ModelType.MLP, key, value, key + " needs pictures, and this dataset has none.");
  }

  @Test
  void aRunWithANumberIsScoredByItsErrorFromTheStartAndHasNoClassWeights() {
    datasets.classes = 1;
    datasets.numberLabel =
        new NumberLabel(
            5, new NumberLabel.Levels(0, 9, 5, 2), new NumberLabel.Targets(0, 9, null, 5, 2));

    assertRefused(
        ModelType.MLP,
        "classWeights",
        "balanced",
        "classWeights needs classes, and the label of this dataset is a number.");
    assertRefused(
        ModelType.MLP,
        "labelSmoothing",
        "0.1",
        "labelSmoothing needs classes, and the label of this dataset is a number.");
    assertThat(RunViews.of(submit(ModelType.MLP, TaskRequest.DEFAULTS), null, null).scoreMetric())
        .isEqualTo(ScoreMetric.ERROR);
  }

  @Test
  void picturesCanBeAugmented() {
    TaskRequest request = with(Map.of("shift", 0.1, "mirror", true));

    assertThat(submit(ModelType.LSTM, request).spec().training().hyperparameters().additional())
        .isEqualTo(Map.of("shift", 0.1, "mirror", true, "averagedAnswers", true));
  }

  private void assertRefused(ModelType model, String key, String value, String message) {
    Object typed = HyperparameterCatalog.find(key).orElseThrow().fromText(value);

    assertThatThrownBy(() -> submit(model, with(Map.of(key, typed))))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.INVALID_HYPERPARAMETER);
              assertThat(e.problem().field()).isEqualTo(key);
            })
        .hasMessage(message);
    assertThat(journal.appended).isEmpty();
  }

  private static TaskRequest with(Map<String, Object> additional) {
    return new TaskRequest(null, null, null, null, null, null, null, null, null, additional);
  }

  @Test
  void anUnreadableDatasetNeverGetsTheDefaultsForMnist() {
    datasets.onFind =
        () -> {
          throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "Cassandra is down.");
        };
    TaskRequest open =
        new TaskRequest("iris", 7, null, null, null, null, null, null, null, Map.of());
    TaskRequest complete =
        new TaskRequest("iris", 7, 16, null, null, null, null, null, null, Map.of());

    assertThatThrownBy(() -> submit(ModelType.MLP, open))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.CASSANDRA_UNAVAILABLE));
    assertThat(journal.appended).isEmpty();
    assertThat(submit(ModelType.MLP, complete).spec().training().hyperparameters().batchSize())
        .isEqualTo(16);
  }

  @Test
  void mnistGetsItsDefaultsWithoutTheStore() {
    datasets.onFind =
        () -> {
          throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "Cassandra is down.");
        };

    assertThat(submit(ModelType.MLP, TaskRequest.DEFAULTS).spec().training().hyperparameters())
        .isEqualTo(
            new Hyperparameters(
                3, 128, 0.002, 42, Map.of("schedule", "cosine", "warmupEpochs", 0.2)));
  }

  @Test
  void runsWithoutANameGetDifferentOnes() {
    TaskRequest unnamed =
        new TaskRequest(null, null, null, null, null, null, null, null, null, Map.of());
    String first = submissions.submit(ModelType.CNN, unnamed, null).runId();
    journal.scenario.then(new CancelRequested(first, null, null));

    assertThat(name(first)).isEqualTo("mnist-cnn-1");
    assertThat(name(submissions.retry(first, null, null).id())).isEqualTo("mnist-cnn-2");
    CloneRequest asMlp =
        new CloneRequest("mlp", null, null, null, null, null, null, null, null, null, Map.of());
    assertThat(name(submissions.cloneRun(first, asMlp, null).id())).isEqualTo("mnist-mlp-1");
  }

  private String name(String runId) {
    return String.valueOf(journal.scenario.run(runId).annotations().name());
  }

  @Test
  void aKeyGivesTheSameRunAlthoughTheChoiceHasChanged() {
    datasets.itemShape = List.of(224, 224, 3);
    String first = submissions.submit(null, TaskRequest.DEFAULTS, "key").runId();
    means.offline = true;

    assertThat(submissions.submit(null, TaskRequest.DEFAULTS, "key").runId()).isEqualTo(first);
    String second = submissions.submit(null, TaskRequest.DEFAULTS, "other").runId();
    assertThat(journal.scenario.run(first).spec().training().model()).isEqualTo(ModelType.MLP);
    assertThat(journal.scenario.run(first).spec().training().choice()).isNotNull();
    assertThat(journal.scenario.run(second).spec().training().model()).isEqualTo(ModelType.CNN);
    assertThatThrownBy(() -> submit(ModelType.MLP, TaskRequest.DEFAULTS))
        .hasMessageContaining("already made run");
  }

  @Test
  void aRunWithTagsIsScoredByItsF1AndHasNeitherClassWeightsNorTrees() {
    datasets.tagLabel = new TagLabel("tags", "|");

    assertRefused(
        ModelType.MLP,
        "classWeights",
        "balanced",
        "classWeights does not work for a label of tags.");
    assertRefused(
        ModelType.MLP,
        "labelSmoothing",
        "0.1",
        "labelSmoothing does not work for a label of tags.");
    assertRefused(ModelType.MLP, "trees", "true", "trees does not work for a label of tags.");
    RunView run = RunViews.of(submit(ModelType.CNN, TaskRequest.DEFAULTS), null, null);
    assertThat(run.scoreMetric()).isEqualTo(ScoreMetric.F1);
  }
}
