package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.RESOLUTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.extension.detection.DetectorMemory;
import io.trainyard.node.testing.SampleRecords;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DetectorRecipesTest {
  private static TrainingData boxes(int side, int classes) {
    DatasetSplit heldOut = new DatasetSplit(50, List.of());
    return TrainingData.of(
        "boxes",
        SampleRecords.datasetManifest(
            DatasetManifest.IMAGE_CLASSIFICATION,
            List.of(side, side, 3),
            classes,
            IntStream.range(0, classes).mapToObj(i -> "class " + i).toList(),
            false,
            null,
            null,
            new DatasetSplit(400, List.of()),
            heldOut,
            heldOut,
            new PicturePreparation(
                PicturePreparation.Fit.PAD, null, null, null, null, null, new BoxLabel("COCO"))));
  }

  private static void check(TrainingData data, Hyperparameters settings) {
    DatasetCompatibility.check(TaskRequest.DEFAULTS.toSpec(ModelType.MLP, settings), data);
  }

  @Test
  void aGivenResolutionGetsABatchThatFitsAndALargerOneIsRefused() {
    TrainingData data = boxes(448, 3);
    GivenSettings fine = GivenSettings.NONE.with(Map.of(RESOLUTION.key(), 1008));
    Hyperparameters chosen = RunSettings.defaults(ModelType.MLP, fine, data);

    check(data, chosen);
    assertThat(chosen.batchSize()).isEqualTo(4);
    GivenSettings wide = fine.with(Map.of(RESOLUTION.key(), 672, "units", List.of(256, 256)));
    assertThat(RunSettings.defaults(ModelType.MLP, wide, data).batchSize()).isEqualTo(4);
    assertThatThrownBy(() -> check(data, new Hyperparameters(1, 32, 0.01, 1, chosen.additional())))
        .hasMessageContaining("a worker has 290 MB");
  }

  @ParameterizedTest
  @ValueSource(ints = {392, 448, 896, 1260})
  void theRecipesCanBeTrainedAndTakeLongerAndLonger(int side) {
    TrainingData data = boxes(side, 3);
    TrainingTime time = TrainingTime.on(data, new FakeResources());

    List<Hyperparameters> recipes = new DetectorRecipes(data, GivenSettings.NONE).all();

    recipes.forEach(recipe -> check(data, recipe));
    assertThat(recipes.indexOf(data.defaults(ModelType.MLP))).isBetween(1, recipes.size() - 2);
    assertThat(recipes.stream().map(recipe -> time.seconds(ModelType.MLP, recipe)))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void quickAndBestChooseTheFirstAndTheLastRecipeAndNameItsTiles() {
    TrainingData data = boxes(448, 3);
    List<Hyperparameters> recipes = new DetectorRecipes(data, GivenSettings.NONE).all();

    TrainingSpec quick = timed("quick", data);
    TrainingSpec best = timed("best", data);

    assertThat(resolution(quick.hyperparameters())).isEqualTo(resolution(recipes.get(0)));
    assertThat(resolution(best.hyperparameters())).isEqualTo(resolution(recipes.getLast()));
    assertThat(Objects.requireNonNull(best.choice()).reason()).contains("tiles");
    assertThat(Objects.requireNonNull(timed("10s", data).choice()).reason()).contains("too short");
  }

  @ParameterizedTest
  @ValueSource(strings = {"quick", "30m", "best"})
  void aTimeKeepsAGivenResolutionAndFitsTheBatchToIt(String time) {
    TrainingData data = boxes(448, 3);
    Map<String, Object> given = Map.of("time", time, "resolution", 1008);

    TrainingSpec run = complete(TaskRequest.DEFAULTS.withAdditional(given), data);

    check(data, run.hyperparameters());
    assertThat(resolution(run.hyperparameters())).isEqualTo(1008);
  }

  @Test
  void theDefaultResolutionGivesWayToAGivenBatchOrHead() {
    TrainingData data = boxes(1008, 3);
    List<TaskRequest> requests =
        List.of(
            new TaskRequest(null, null, 16, null, null, null, null, null, null, Map.of()),
            TaskRequest.DEFAULTS.withAdditional(Map.of("units", List.of(512, 512, 512))),
            TaskRequest.DEFAULTS.withAdditional(
                Map.of("layers", "conv 512, relu, conv 512, relu, conv 512, relu")));

    for (TaskRequest request : requests) {
      Hyperparameters chosen = complete(request, data).hyperparameters();
      check(data, chosen);
      assertThat(resolution(chosen)).isLessThan(1008);
    }
  }

  @Test
  void aCloneWithAnotherResolutionGetsABatchThatFits() throws IOException {
    TrainingData data = boxes(448, 3);
    TrainingSpec parent = complete(TaskRequest.DEFAULTS, data);
    TrainingSpec clone = cloneOf(parent, List.of(), Map.of("resolution", 896), data);

    check(data, clone.hyperparameters());
    assertThat(clone.hyperparameters().batchSize())
        .isLessThan(parent.hyperparameters().batchSize());
  }

  @Test
  void aDetectorFromBeforeTilesGetsThemWithMoreTime() throws IOException {
    TrainingData data = boxes(672, 3);
    TrainingSpec old =
        TaskRequest.DEFAULTS.toSpec(
            ModelType.MLP, Hyperparameters.defaultsOf(ModelType.MLP, data.view()));

    TrainingSpec clone = cloneOf(old, null, Map.of("time", "best"), data);

    assertThat(resolution(clone.hyperparameters())).isGreaterThan(672);
  }

  private static TrainingSpec cloneOf(
      TrainingSpec parent,
      @Nullable List<String> given,
      Map<String, Object> changed,
      TrainingData data)
      throws IOException {
    CloneRequest changes = Json.read(Json.bytes(changed), CloneRequest.class);
    Hyperparameters own = parent.hyperparameters();
    TaskRequest inherited =
        new TaskRequest(
            null,
            own.epochs(),
            own.batchSize(),
            own.learningRate(),
            own.seed(),
            null,
            null,
            null,
            null,
            own.additional());
    return parent.withHyperparameters(
        new CloneDefaults(new FakeResources().settings(), parent, given, changes)
            .choose(changes.over(inherited), () -> Optional.of(data), () -> Optional.of(data))
            .settings());
  }

  @Test
  void everyTrialOfASearchFits() {
    TrainingData data = boxes(672, 3);
    Hyperparameters forSides = ofTrials(Map.of("resolution", "448,672,896"), data);
    Hyperparameters forBatches = ofTrials(Map.of("batchSize", "8,32"), data);

    check(data, forSides.with(RESOLUTION, 896L));
    check(data, new Hyperparameters(1, 32, 0.01, 1, forBatches.additional()));
  }

  @Test
  void aSearchOfHeadsOrBatchesFitsTheLargestPictures() {
    TrainingData data = boxes(1260, 3);

    Hyperparameters common = ofTrials(Map.of("units", "64,64/128,128,128"), data);

    check(data, common.with(HyperparameterCatalog.UNITS, List.of(64, 64)));
    check(data, common.with(HyperparameterCatalog.UNITS, List.of(128, 128, 128)));
    Hyperparameters forBatches = ofTrials(Map.of("batchSize", "8,32"), data);
    check(data, new Hyperparameters(1, 32, 0.01, 1, forBatches.additional()));
  }

  @Test
  void aSearchWithFixedLayersKeepsTheTiles() {
    TaskRequest common = TaskRequest.DEFAULTS.withAdditional(Map.of("layers", "conv 64, relu"));
    GivenSettings given = GivenSettings.ofTrials(common, Map.of("learningRate", "0.01,0.02"));

    assertThat(resolution(boxes(672, 3).defaults(ModelType.MLP, given))).isEqualTo(672);
    assertThat(resolution(ofTrials(Map.of("layers", "conv 8/conv 64"), boxes(672, 3)))).isZero();
  }

  @Test
  void aCloneOfATrialKeepsItsResolution() throws IOException {
    TrainingData data = boxes(448, 3);
    TrainingSpec trial =
        complete(TaskRequest.DEFAULTS.withAdditional(Map.of("resolution", 896)), data);

    TrainingSpec clone = cloneOf(trial, null, Map.of("optimizer", "adamw"), data);

    assertThat(resolution(clone.hyperparameters())).isEqualTo(896);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 80, 300})
  void theResolutionThatAFindingAdvisesFits(int classes) {
    TrainingData data = boxes(1260, classes);
    for (long side : List.of(280L, 448L, 672L)) {
      Hyperparameters coarse = data.defaults(ModelType.MLP).with(RESOLUTION, side);
      int advised = DetectorMemory.maxSide(data.layout(ModelType.MLP, coarse).description());

      assertThat(advised).isGreaterThan(672);
      Map<String, Object> finer = coarse.with(RESOLUTION, (long) advised).additional();
      check(data, new Hyperparameters(1, DetectorMemory.SMALL_BATCH, 0.01, 1, finer));
    }
  }

  private static Hyperparameters ofTrials(Map<String, String> space, TrainingData data) {
    return data.defaults(ModelType.MLP, GivenSettings.ofTrials(TaskRequest.DEFAULTS, space));
  }

  private static TrainingSpec timed(String time, TrainingData data) {
    return complete(TaskRequest.DEFAULTS.withAdditional(Map.of("time", time)), data);
  }

  private static TrainingSpec complete(TaskRequest request, TrainingData data) {
    return new FakeResources().settings().complete(null, request, GivenSettings.of(request), data);
  }

  private static long resolution(Hyperparameters recipe) {
    return recipe.get(RESOLUTION, ModelType.MLP);
  }

  @Test
  void onlyLargeItemsGetTilesAndManyClassesFewerOfThem() {
    assertThat(resolution(boxes(448, 3).defaults(ModelType.MLP))).isZero();
    assertThat(boxes(1008, 3).defaults(ModelType.MLP).get(RESOLUTION, ModelType.MLP))
        .isEqualTo(1008);
    assertThat(boxes(1008, 300).defaults(ModelType.MLP).get(RESOLUTION, ModelType.MLP))
        .isBetween(519L, 1007L);
  }

  @Test
  void theChoiceNamesTheTilesOfTheResolutionThatTheRunGets() {
    ModelChooser chooser = new ModelChooser(boxes(1260, 3), new FakeResources());
    GivenSettings coarse = GivenSettings.NONE.with(Map.of(RESOLUTION.key(), 448));

    assertThat(chooser.choose(GivenSettings.NONE).choice().codedReasons())
        .contains(CodedReason.of(ReasonCode.SEES_TILES, 3, 448));
    assertThat(chooser.choose(coarse).choice().codedReasons())
        .extracting(CodedReason::code)
        .containsExactly("CHOSE_DETECTOR", "ENCODING_MINUTES");
  }

  @Test
  void otherLabelsHaveNoResolution() {
    TrainingData photos = ExampleData.pictures(500, 64, 3);
    Hyperparameters settings = photos.defaults(ModelType.MLP).with(RESOLUTION, 448L);

    assertThatThrownBy(() -> check(photos, settings))
        .hasMessageContaining("resolution works only for object detection");
  }
}
