package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.run.Run;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the defaults of a dataset mean for forms and clones. */
class SubmissionDefaultsTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final SubmissionService submissions =
      new SubmissionService(journal, datasets, new FakeResources().settings(), new ManualTimer());

  @Test
  void mnistHasTheDefaultsOfItsRunsBeforeItIsStored() {
    datasets.idByName.clear();

    DatasetDefaultsView defaults = submissions.defaults("mnist");

    assertThat(defaults.applicable()).isNotEmpty();
    assertThat(defaults.models())
        .hasSize(3)
        .allSatisfy(model ->
            assertThat(model.hyperparameters())
                .isEqualTo(submit(model.model()).spec().training().hyperparameters()));
  }

  @Test
  void thePicturesOfAnUploadAreReadOnceForARequest() {
    datasets.itemShape = List.of(32, 32, 3);

    Hyperparameters cnn = submissions.defaults("upload").models().get(0).hyperparameters();

    assertThat(Objects.requireNonNull(cnn).additional()).containsEntry("mirror", true);
    assertThat(datasets.mirrorTests).isOne();
  }

  @Test
  void aCloneWithAnEncoderDoesNotInheritTheDefaultAugmentation() {
    datasets.itemShape = List.of(32, 32, 3);
    Run parent = submit(ModelType.CNN);
    var changes =
        new CloneRequest(
            "mlp",
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            Map.of("encoder", "resnet18"));

    Run clone = submissions.cloneRun(parent.id(), changes, null);

    assertThat(parent.spec().training().hyperparameters().additional())
        .containsKeys("shift", "mirror");
    assertThat(clone.spec().training().hyperparameters().additional())
        .containsEntry("encoder", "resnet18")
        .doesNotContainKeys("shift", "mirror");
  }

  @ParameterizedTest
  @CsvSource({"CNN, sgd", "CNN, adam", "CNN, muon", "MLP,", "LSTM,"})
  void aCloneThatLearnsDifferentlyGetsTheStepsOfANewRun(
      ModelType model, @Nullable String optimizer) {
    datasets.itemShape = List.of(32, 32, 3);
    Map<String, Object> given = optimizer == null ? Map.of() : Map.of("optimizer", optimizer);
    Hyperparameters fresh =
        submit(model, TaskRequest.DEFAULTS.withAdditional(given))
            .spec()
            .training()
            .hyperparameters();

    Hyperparameters clone = cloneOf(submit(ModelType.CNN), model, null, given);

    assertThat(List.of("learningRate", "optimizer", "weightDecay"))
        .map(key -> HyperparameterCatalog.find(key).orElseThrow())
        .allSatisfy(setting ->
            assertThat((Object) clone.get(setting, model)).isEqualTo(fresh.get(setting, model)));
  }

  @Test
  void aCloneKeepsTheStepsThatAUserHasChosenAndThoseOfTheClassicCnn() {
    datasets.itemShape = List.of(32, 32, 3);
    Map<String, Object> decay = Map.of("weightDecay", 0.2);
    Run chosen =
        submit(
            ModelType.CNN,
            new TaskRequest(null, null, null, 0.03, null, null, null, null, null, decay));
    Run classic =
        submit(ModelType.CNN, TaskRequest.DEFAULTS.withAdditional(Map.of("layers", "auto")));

    for (Run parent : List.of(chosen, classic)) {
      assertThat(cloneOf(parent, ModelType.CNN, null, Map.of("optimizer", "sgd")))
          .isEqualTo(
              parent
                  .spec()
                  .training()
                  .hyperparameters()
                  .with(HyperparameterCatalog.OPTIMIZER, "sgd")
                  .without(HyperparameterCatalog.ADAMW_FACTOR));
    }
  }

  @Test
  void onlyACloneOntoClassesInheritsSmoothingAndMirroring() {
    datasets.itemShape = List.of(32, 32, 3);
    datasets.idByName.put("other", "other-id");
    Run parent = submit(ModelType.CNN);
    assertThat(cloneOf(parent, ModelType.CNN, "other", Map.of()))
        .isEqualTo(parent.spec().training().hyperparameters());

    datasets.classes = 1;
    datasets.numberLabel =
        new NumberLabel(
            5, new NumberLabel.Levels(0, 9, 5, 2), new NumberLabel.Targets(0, 9, null, 5, 2));

    assertThat(cloneOf(parent, ModelType.CNN, "other", Map.of()).additional())
        .containsKey("shift")
        .doesNotContainKeys("labelSmoothing", "mirror");
  }

  private Hyperparameters cloneOf(
      Run parent, ModelType model, @Nullable String dataset, Map<String, Object> given) {
    var changes =
        new CloneRequest(
            model.name(), dataset, null, null, null, null, null, null, null, null, given);
    return submissions.cloneRun(parent.id(), changes, null).spec().training().hyperparameters();
  }

  private Run submit(ModelType model) {
    return submit(model, TaskRequest.DEFAULTS);
  }

  private Run submit(ModelType model, TaskRequest request) {
    return journal.scenario.run(submissions.submit(model, request, null).runId());
  }
}
