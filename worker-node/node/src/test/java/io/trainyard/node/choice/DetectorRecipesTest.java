package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.RESOLUTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.TaskRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DetectorRecipesTest {
  private static TrainingData boxes(int side, int classes) {
    DatasetSplit heldOut = new DatasetSplit(50, List.of());
    return TrainingData.of(
        "boxes",
        new DatasetManifest(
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

    List<Hyperparameters> recipes = new DetectorRecipes(data).all();

    recipes.forEach(recipe -> check(data, recipe));
    assertThat(recipes.indexOf(data.defaults(ModelType.MLP))).isBetween(1, recipes.size() - 2);
    assertThat(recipes.stream().map(recipe -> time.seconds(ModelType.MLP, recipe)))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void quickAndBestChooseTheFirstAndTheLastRecipeAndNameItsTiles() {
    TrainingData data = boxes(448, 3);
    List<Hyperparameters> recipes = new DetectorRecipes(data).all();

    RunSpec quick = timed("quick", data);
    RunSpec best = timed("best", data);

    assertThat(resolution(quick.hyperparameters())).isEqualTo(resolution(recipes.get(0)));
    assertThat(resolution(best.hyperparameters()))
        .isEqualTo(resolution(recipes.get(recipes.size() - 1)));
    assertThat(Objects.requireNonNull(best.choice()).reason()).contains("tiles");
    assertThat(Objects.requireNonNull(timed("10s", data).choice()).reason()).contains("too short");
  }

  private static RunSpec timed(String time, TrainingData data) {
    TaskRequest request = TaskRequest.DEFAULTS.withAdditional(Map.of("time", time));
    return new FakeResources().settings().complete(null, request, GivenSettings.of(request), data);
  }

  private static long resolution(Hyperparameters recipe) {
    return recipe.get(RESOLUTION, ModelType.MLP);
  }

  @Test
  void onlyLargeItemsGetTilesAndManyClassesFewerOfThem() {
    assertThat(boxes(448, 3).defaults(ModelType.MLP).since()).isEqualTo(6);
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
