package io.trainyard.node.choice;

import static io.trainyard.contract.run.ModelType.CNN;
import static io.trainyard.contract.run.ModelType.MLP;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.QuickRun;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PictureDefaultsTest {
  private static final TrainingData LIKE_CIFAR = ExampleData.pictures(60_000, 32, 3);
  private static final TrainingData LIKE_MNIST = ExampleData.drawings(70_000);

  private final RunSettings settings = new FakeResources().settings();

  @Test
  void manySmallColourPicturesGetTheLargeRecipeWithAndWithoutAModelType() {
    Hyperparameters chosen = run(null, TaskRequest.DEFAULTS, LIKE_CIFAR).hyperparameters();

    assertThat(chosen).isEqualTo(with(Map.of(), LIKE_CIFAR));
    assertThat(chosen.additional())
        .containsEntry("layers", "convnet-large")
        .containsEntry("optimizer", "muon")
        .containsEntry("schedule", "linear")
        .containsEntry("warmupEpochs", chosen.epochs() / 10.0);
  }

  @ParameterizedTest
  @CsvSource({"625, 24", "3750, 40", "3750, 41", "20000, 80", "625, 81", "60000, 160"})
  void theLayersFitAllSizesOfTheRecipe(int items, int side) {
    TrainingData data = ExampleData.pictures(items, side, 3);
    TrainingSpec run = run(CNN, TaskRequest.DEFAULTS, data);

    DatasetCompatibility.check(run, data);

    assertThat(run.hyperparameters().get(HyperparameterCatalog.LAYERS, CNN))
        .startsWith(side > 40 ? "whiten stride 2" : "convnet");
  }

  @ParameterizedTest
  @CsvSource({"600, 32, 3", "9000, 23, 3", "9000, 161, 3", "9000, 32, 1"})
  void otherPicturesKeepTheClassicDefaults(int items, int side, int channels) {
    TrainingData data = ExampleData.pictures(items, side, channels);

    assertThat(with(Map.of(), data)).isEqualTo(Hyperparameters.defaultsOf(CNN, data.view()));
  }

  @Test
  void filtersOrUnitsAskForTheClassicNetworkAndItsDefaults() {
    Hyperparameters classic = Hyperparameters.defaultsOf(CNN, LIKE_CIFAR.view());
    TaskRequest open = TaskRequest.DEFAULTS.withAdditional(Map.of("filters", List.of(32, 64)));

    assertThat(run(null, open, LIKE_CIFAR).hyperparameters()).isEqualTo(classic);
    assertThat(with(Map.of("units", List.of(128)), LIKE_CIFAR)).isEqualTo(classic);
    assertThat(with(Map.of("layers", "auto"), LIKE_CIFAR)).isEqualTo(classic);
  }

  @ParameterizedTest
  @CsvSource({"1, 0.1, 0.0625", "20, 2, 0.125", "5000, 10, 0.125"})
  void theWarmUpAndTheShiftFollowTheGivenEpochs(int epochs, double warmUp, double shift) {
    TrainingSpec run = run(CNN, TaskRequest.DEFAULTS.withEpochs(epochs), LIKE_CIFAR);

    assertThat(run.hyperparameters().additional())
        .containsEntry("warmupEpochs", warmUp)
        .containsEntry("shift", shift);
  }

  @Test
  void theRateAndTheDecaySuitTheOptimizerAndTheLayers() {
    Hyperparameters usual = with(Map.of(), LIKE_CIFAR);
    Hyperparameters sgd = with(Map.of("optimizer", "sgd"), LIKE_CIFAR);

    assertThat(sgd.learningRate()).isGreaterThan(usual.learningRate());
    assertThat(sgd.get(HyperparameterCatalog.WEIGHT_DECAY, CNN)).isLessThan(0.001);
    assertThat(with(Map.of("layers", "resnet-8"), LIKE_CIFAR).learningRate())
        .isEqualTo(usual.learningRate());
    assertThat(with(Map.of("layers", "lenet-5"), LIKE_CIFAR).learningRate())
        .isLessThan(usual.learningRate());
  }

  @Test
  void mirrorsOnlySymmetricPicturesAndSaysHowToOverruleThat() {
    TrainingData symmetric = new TrainingData(LIKE_CIFAR.view(), LIKE_CIFAR.manifest(), () -> true);
    TrainingSpec mirrored = run(CNN, TaskRequest.DEFAULTS, symmetric);
    TrainingSpec plain = run(null, TaskRequest.DEFAULTS, LIKE_CIFAR);

    assertThat(mirrored.hyperparameters().additional()).containsEntry("mirror", true);
    assertThat(reason(mirrored)).contains("`--mirror false`");
    assertThat(plain.hyperparameters().additional()).doesNotContainKey("mirror");
    assertThat(reason(plain)).contains("`--mirror true`");
    assertThat(with(Map.of("mirror", false), symmetric).additional()).doesNotContainKey("mirror");
  }

  @Test
  void aLongDefaultNamesTheOptionsOfTheQuickRunThatItOffers() {
    DatasetDefaultsView defaults = settings.defaults(LIKE_CIFAR);
    QuickRun quick = Objects.requireNonNull(Objects.requireNonNull(defaults.recommended()).quick());
    TaskRequest typed = TaskRequest.DEFAULTS.withAdditional(Map.of("time", "quick"));

    assertThat(reason(run(CNN, TaskRequest.DEFAULTS, LIKE_CIFAR)))
        .contains("Training takes about", "`--time quick`", "`--time best`");
    assertThat(run(CNN, typed, LIKE_CIFAR).hyperparameters().without(HyperparameterCatalog.TIME))
        .isEqualTo(quick.hyperparameters());
    assertThat(quick.seconds())
        .isLessThan(Objects.requireNonNull(defaults.expected()).recommendedSeconds() / 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {8000, 14_000, 60_000})
  void theWorkerRecognisesTheQuickRun(int pictures) {
    TrainingData data = ExampleData.pictures(pictures, 32, 3);
    Recommendation best = Objects.requireNonNull(settings.defaults(data).recommended());
    Hyperparameters quick = Objects.requireNonNull(best.quick()).hyperparameters();
    TaskRequest typed =
        TaskRequest.DEFAULTS.withEpochs(quick.epochs()).withAdditional(quick.additional());

    assertThat(data.isQuick(run(CNN, typed, data))).isTrue();
    assertThat(data.isQuick(run(CNN, TaskRequest.DEFAULTS, data))).isFalse();
  }

  @Test
  void fewEpochsAreNoQuickRunWhereAllOfThemAreQuick() {
    TrainingData few = ExampleData.drawings(1000);

    assertThat(few.isQuick(run(CNN, TaskRequest.DEFAULTS.withEpochs(5), few))).isFalse();
  }

  @Test
  void aShortRunOrOneWithGivenEpochsGetsNoNotice() {
    assertThat(run(CNN, TaskRequest.DEFAULTS, LIKE_MNIST).choice()).isNull();
    assertThat(reason(run(CNN, TaskRequest.DEFAULTS.withEpochs(50), LIKE_CIFAR)))
        .doesNotContain("minutes");
  }

  @ParameterizedTest
  @EnumSource
  void mnistGetsACosineAlsoBeforeItIsStored(ModelType model) {
    TrainingSpec waiting = settings.complete(model, TaskRequest.DEFAULTS, GivenSettings.NONE, null);

    assertThat(waiting.hyperparameters().additional()).containsEntry("schedule", "cosine");
    assertThat(run(model, TaskRequest.DEFAULTS, LIKE_MNIST)).isEqualTo(waiting);
  }

  @Test
  void aConstantRateOrPatienceKeepsTheLowerRateOnMnist() {
    Hyperparameters usual = Hyperparameters.defaultsOf(CNN);

    assertThat(with(Map.of("schedule", "constant"), LIKE_MNIST)).isEqualTo(usual);
    assertThat(with(Map.of("patience", 2), LIKE_MNIST))
        .isEqualTo(usual.with(HyperparameterCatalog.PATIENCE, 2L));
  }

  @Test
  void ownLayersOnATableAreAPlainNetwork() {
    TaskRequest request = TaskRequest.DEFAULTS.withAdditional(Map.of("layers", "dense 8, relu"));

    TrainingSpec run = run(null, request, ExampleData.table(500));

    assertThat(run.hyperparameters().get(HyperparameterCatalog.RECIPE, MLP)).isEqualTo("plain");
  }

  private Hyperparameters with(Map<String, Object> given, TrainingData data) {
    return run(CNN, TaskRequest.DEFAULTS.withAdditional(given), data).hyperparameters();
  }

  private TrainingSpec run(@Nullable ModelType model, TaskRequest request, TrainingData data) {
    GivenSettings given = GivenSettings.of(request);
    return settings.fitToFreeComputers(settings.complete(model, request, given, data), given, data);
  }

  private static String reason(TrainingSpec run) {
    return Objects.requireNonNull(run.choice()).reason();
  }
}
