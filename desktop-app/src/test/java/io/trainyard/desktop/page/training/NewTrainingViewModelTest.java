package io.trainyard.desktop.page.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NewTrainingViewModelTest {
  private final NewTrainingViewModel form =
      new NewTrainingViewModel(new Translations(Language.GERMAN));

  @Test
  void startsWithValidDefaults() {
    assertThat(form.firstError()).isEmpty();
    assertThat(form.requests().request("x").toSpec(ModelType.CNN).hyperparameters())
        .isEqualTo(Hyperparameters.defaultsOf(ModelType.CNN));
  }

  @Test
  void replacesDefaultsButKeepsInputWhenTheModelChanges() {
    form.batchSize().set("64");

    form.model().set(ModelOption.of(ModelType.LSTM));

    assertThat(form.learningRate().get()).isEqualTo("0,002");
    assertThat(form.epochs().get()).isEqualTo("3");
    assertThat(form.batchSize().get()).isEqualTo("64");
  }

  @Test
  void showsTheEpochsThatTheRunGetsButKeepsEditedOnes() {
    ModelOption cnn = form.model().get();
    form.additional().typed(HyperparameterCatalog.DROPOUT, cnn).set("0,2");
    assertThat(form.requests().request("x").epochs())
        .as("without a preview")
        .isEqualTo(form.defaultsOf(cnn).epochs());

    form.fitDefaults(cnn, form.defaultsOf(cnn).withEpochs(14));

    assertThat(form.epochs().get()).isEqualTo("14");
    assertThat(form.requests().request("x").epochs()).isNull();

    form.epochs().set("5");
    form.fitDefaults(cnn, form.defaultsOf(cnn).withEpochs(5));

    assertThat(form.requests().request("x").epochs()).isEqualTo(5);
  }

  @Test
  void followsTheMastersDefaultsForOtherSettingsButKeepsInput() {
    form.useDefaults(SampleOptions.planned(), 0);
    ModelOption cnn = form.model().get();
    Hyperparameters forSgd =
        new Hyperparameters(3, 64, 0.04, 1, Map.of("weightDecay", 0.0005, "warmupEpochs", 0.3));

    form.fitDefaults(cnn, forSgd);

    TaskRequest request = form.requests().request("x");
    assertThat(form.learningRate().get()).isEqualTo("0,04");
    assertThat(form.additional().request(cnn)).isEqualTo(forSgd.additional());
    assertThat(request.learningRate()).as("the master has the newest default").isNull();
    assertThat(request.additional()).isEmpty();

    form.learningRate().set("0,5");
    form.additional().typed(HyperparameterCatalog.WEIGHT_DECAY, cnn).set("0,2");
    form.fitDefaults(cnn, new Hyperparameters(3, 64, 0.007, 1, Map.of("weightDecay", 0.05)));

    assertThat(form.learningRate().get()).isEqualTo("0,5");
    assertThat(form.requests().request("x").additional()).isEqualTo(Map.of("weightDecay", 0.2));
  }

  @Test
  void rejectsTextInANumberField() {
    form.epochs().set("many");

    assertThat(form.firstError().orElseThrow().key()).isEqualTo("training.fault.epochs");
  }

  @Test
  void warnsAboutADivergingLearningRateButAllowsIt() {
    form.learningRate().set("1,5");

    assertThat(form.rateError().orElseThrow().key()).isEqualTo("training.fault.diverges");
    assertThat(form.firstError()).isEmpty();
    assertThat(form.requests().request("x").learningRate()).isEqualTo(1.5);
  }

  @Test
  void splitsTagsAtCommas() {
    form.tags().set(" baseline, , first ,baseline");

    assertThat(form.requests().request("x").tags()).containsExactly("baseline", "first");
  }

  @Test
  void copiesTheSettingsButNotTheNameOfAClonedRun() {
    RunView run = SampleRuns.run("mnist-cnn-1", RunState.SUCCEEDED);

    form.fillFrom(run, run.training().dataset());

    TaskRequest request = form.requests().request("x");
    assertThat(request.name()).isEqualTo("x");
    assertThat(request.toSpec(run.training().model()).hyperparameters())
        .isEqualTo(run.training().hyperparameters());
  }

  @Test
  void usesTheDefaultLearningRateOfEachModelInARace() {
    form.seed().set("7");

    TaskRequest other = form.requests().raceRequest(ModelOption.of(ModelType.LSTM), "x", "race-1");

    assertThat(other.seed()).isEqualTo(7);
    assertThat(other.learningRate()).as("the master chooses it, and again for a clone").isNull();
    assertThat(other.tags()).containsExactly("race-1");
  }

  @Test
  void checksTags() {
    form.tags().set("a, " + "b".repeat(40));
    assertThat(form.tagsError()).isEmpty();

    form.tags().set("a, " + "b".repeat(41));
    assertThat(form.tagsError()).isPresent();
    assertThat(form.firstError()).isEqualTo(form.tagsError());
  }

  private static ModelOptions tableDefaults() {
    return new ModelOptions(
        null,
        List.of(
            new ModelDefaultsView(ModelType.MLP, Hyperparameters.of(72, 8, 0.001, 42), null, null),
            new ModelDefaultsView(ModelType.CNN, null, "CNN needs images.", null)),
        null,
        null,
        List.of(),
        List.of());
  }

  @Test
  void selectsTheRecommendedModelAndItsDefaultsForTheDataset() {
    form.useDefaults(tableDefaults(), 129);

    assertThat(form.model().get()).isEqualTo(ModelOption.of(ModelType.MLP));
    assertThat(form.epochs().get()).isEqualTo("72");
    assertThat(form.batchSize().get()).isEqualTo("8");
    assertThat(form.unsuitableReason(ModelOption.of(ModelType.CNN))).contains("CNN needs images.");
  }

  @Test
  void keepsValuesThatWereEditedWhileTheDefaultsWereLoading() {
    form.epochs().set("5");

    form.useDefaults(tableDefaults(), 129);

    assertThat(form.epochs().get()).isEqualTo("5");
    assertThat(form.batchSize().get()).isEqualTo("8");
  }

  @Test
  void aModelThatCannotLearnTheDatasetCannotBeChosen() {
    form.useDefaults(tableDefaults(), 129);

    form.choose(ModelOption.of(ModelType.CNN));

    assertThat(form.model().get()).isEqualTo(ModelOption.of(ModelType.MLP));
  }

  @Test
  void keepsTheSettingsOfAClonedRunButNotForTheNextTraining() {
    RunView run = SampleRuns.run("mnist-cnn-1", RunState.SUCCEEDED);
    form.fillFrom(run, "flowers");
    form.useDefaults(tableDefaults(), 129);
    assertThat(form.epochs().get()).isEqualTo("" + run.training().hyperparameters().epochs());

    form.forgetParent();

    assertThat(form.epochs().get()).isEqualTo("72");
  }

  @Test
  void theBatchSizeIsAtMostTheNumberOfItems() {
    form.useDefaults(tableDefaults(), 114);

    form.batchSize().set("128");

    assertThat(form.firstError().orElseThrow().key()).isEqualTo("training.fault.items");
  }

  @Test
  void countsAnIncompleteLastBatchAsAnIteration() {
    form.useDefaults(tableDefaults(), 129);

    assertThat(form.iterationsPerEpoch()).contains(17L);
  }

  @Test
  void leavesTheRecommendedEncoderToTheMasterAndSendsOnlyChanges() {
    form.useDefaults(SampleOptions.photos(), 120);
    form.epochs().set("7");
    form.additional().typed(HyperparameterCatalog.DROPOUT, ModelOption.PRETRAINED).set("0,35");

    assertThat(form.requests().leavesModelOpen()).isTrue();
    assertThat(form.requests().openRequest("x"))
        .isEqualTo(
            new TaskRequest(
                "mnist", 7, null, null, 42L, null, "x", List.of(), null, Map.of("dropout", 0.35)));
  }

  @Test
  void leavesTheRecipeForTablesToTheMasterUntilItsFoldsAreChanged() {
    form.useDefaults(SampleOptions.table(), 120);
    form.choose(ModelOption.of(ModelType.MLP));
    assertThat(form.requests().leavesModelOpen()).isTrue();

    form.additional().typed(HyperparameterCatalog.FOLDS, form.model().get()).set("3");

    assertThat(form.choice()).isEmpty();
    assertThat(form.requests().request("x").additional())
        .containsEntry("recipe", "tabular")
        .containsEntry("folds", 3L);
  }

  @Test
  void namesAnEncoderThatTheUserHasChosenUntilItDoesNotFit() {
    form.useDefaults(SampleOptions.photos(), 120);
    form.additional().typed(HyperparameterCatalog.ENCODER, ModelOption.PRETRAINED).set("resnet18");

    assertThat(form.requests().leavesModelOpen()).isFalse();
    assertThat(form.requests().request("x").additional()).containsEntry("encoder", "resnet18");

    form.useDefaults(SampleOptions.texts(), 120);
    assertThat(form.requests().request("x").additional()).containsEntry("encoder", "minilm");
  }

  @Test
  void fineTuningBringsItsOwnDefaults() {
    form.useDefaults(SampleOptions.photos(), 120);
    form.additional().typed(HyperparameterCatalog.FINE_TUNE, ModelOption.PRETRAINED).set("true");

    TaskRequest request = form.requests().request("x");
    assertThat(request.epochs()).isEqualTo(3);
    assertThat(request.additional())
        .containsEntry("fineTune", true)
        .containsEntry("optimizer", "adamw")
        .doesNotContainKey("folds");
  }

  @Test
  void offersTheGradientOnlyWhereItHasAnEffect() {
    form.useDefaults(SampleOptions.photos(), 120);
    AdditionalSettings settings = form.additional();

    assertThat(settings.offered(ModelOption.of(ModelType.CNN)))
        .contains(HyperparameterCatalog.GRADIENT);
    assertThat(settings.offered(ModelOption.PRETRAINED))
        .doesNotContain(HyperparameterCatalog.GRADIENT);
    settings.typed(HyperparameterCatalog.FINE_TUNE, ModelOption.PRETRAINED).set("true");
    assertThat(settings.offered(ModelOption.PRETRAINED)).contains(HyperparameterCatalog.GRADIENT);
    assertThat(settings.options(HyperparameterCatalog.OPTIMIZER, ModelOption.PRETRAINED))
        .containsExactly("adam", "adamw");
  }

  @Test
  void theMlpLearnsFromScratchAndOnlyItAugments() {
    ModelOption mlp = ModelOption.of(ModelType.MLP);
    form.useDefaults(SampleOptions.photos(), 120);
    form.choose(mlp);
    form.additional().typed(HyperparameterCatalog.SHIFT, mlp).set("0,1");

    assertThat(form.requests().leavesModelOpen()).isFalse();
    assertThat(form.requests().request("x").additional()).isEqualTo(Map.of("shift", 0.1));
    assertThat(form.requests().raceRequest(ModelOption.PRETRAINED, "x", "race").additional())
        .containsKey("encoder")
        .doesNotContainKey("shift");
  }

  @Test
  void carriesNoSettingOverToAnotherDataset() {
    form.choose(ModelOption.of(ModelType.LSTM));
    form.epochs().set("5");
    form.seed().set("7");
    form.additional().typed(HyperparameterCatalog.DROPOUT, ModelOption.PRETRAINED).set("0,35");

    form.dataset().set("second");
    form.useDefaults(SampleOptions.photos(), 120);

    assertThat(form.model().get()).isEqualTo(ModelOption.PRETRAINED);
    assertThat(form.requests().openRequest("x"))
        .isEqualTo(
            new TaskRequest("second", null, null, null, 42L, null, "x", List.of(), null, Map.of()));
  }
}
