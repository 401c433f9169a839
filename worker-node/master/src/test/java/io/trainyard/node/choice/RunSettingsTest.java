package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.node.master.OnDemandResources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunSettingsTest {
  private static final TrainingData PHOTOS = ExampleData.pictures(150, 224, 3);

  private final FakeResources cluster = new FakeResources();

  private TrainingSpec run(
      @Nullable ModelType model, TrainingData data, Map<String, Object> given) {
    TaskRequest request =
        new TaskRequest("data", null, null, null, null, null, null, null, null, given);
    TrainingSpec spec =
        cluster.settings().complete(model, request, GivenSettings.of(request), data);
    DatasetCompatibility.check(spec, data);
    return spec;
  }

  private TrainingSpec chosen(TrainingData data) {
    return run(null, data, Map.of());
  }

  private static String kind(TrainingSpec spec) {
    return Encoder.of(spec.hyperparameters()).map(Encoder::key).orElse(spec.model().name());
  }

  private static String reason(TrainingSpec spec) {
    return Objects.requireNonNull(spec.choice()).reason();
  }

  @ParameterizedTest
  @CsvSource({
    "150, 224, 3, dinov2-small, CHOSE_PHOTO_ENCODER ENCODING_SECONDS TRAINS_FOLDS",
    "2000, 224, 3, dinov2-small, CHOSE_PHOTO_ENCODER ENCODING_MINUTES TRAINS_FOLDS",
    "20000, 224, 3, resnet18, CHOSE_FAST_ENCODER ENCODING_MINUTES",
    "150, 64, 3, dinov2-small, CHOSE_PHOTO_ENCODER ENCODING_SECONDS PICTURES_SMALL_FOR_ENCODER TRAINS_FOLDS",
    "150, 224, 1, dinov2-small, CHOSE_PHOTO_ENCODER ENCODING_SECONDS CNN_MAY_BE_BETTER TRAINS_FOLDS",
    "60000, 32, 3, CNN, CHOSE_FOR_PLAIN_PICTURES DOES_NOT_MIRROR",
    "10000, 96, 1, CNN, CHOSE_FOR_PLAIN_PICTURES",
    "150, 16, 1, CNN, CHOSE_FOR_OTHER_ITEMS",
    "150, 8, 1, MLP, CHOSE_FOR_OTHER_ITEMS",
    "150, 64, 5, CNN, CHOSE_FOR_OTHER_ITEMS"
  })
  void choosesForPicturesByTheirNumberAndKind(
      long items, int side, int channels, String kind, String codes) {
    TrainingSpec spec = chosen(ExampleData.pictures(items, side, channels));

    assertThat(kind(spec)).isEqualTo(kind);
    assertThat(Objects.requireNonNull(spec.choice()).codedReasons())
        .extracting(CodedReason::code)
        .containsExactly(codes.split(" ", -1));
  }

  @Test
  void drawingsGetTheCnnAndPlainTablesTheMlp() {
    assertThat(kind(chosen(ExampleData.drawings(100)))).isEqualTo("CNN");
    assertThat(reason(chosen(ExampleData.table(100))))
        .startsWith("Trainyard chose the MLP, because the dataset is a table.");
  }

  @Test
  void onlyTablesWithoutAModelTypeGetTrees() {
    TrainingData table = ExampleData.table(20_000);

    assertThat(chosen(table).hyperparameters().trees()).isTrue();
    assertThat(run(null, table, Map.of("trees", false)).hyperparameters().trees()).isFalse();
    assertThat(run(ModelType.MLP, table, Map.of()).hyperparameters().trees()).isFalse();
    assertThat(chosen(PHOTOS).hyperparameters().trees()).isFalse();
    assertThatThrownBy(() -> run(ModelType.MLP, PHOTOS, Map.of("trees", true)))
        .hasMessageContaining("Trees need a table without texts");
  }

  @Test
  void picturesFromATableTakeTheSettingsOfTables() {
    TrainingData rows = ExampleData.pixelTable(2000);

    assertThat(kind(run(null, rows, Map.of("trees", false)))).isEqualTo("CNN");
    assertThat(kind(run(null, rows, Map.of("recipe", "plain")))).isEqualTo("MLP");
    assertThat(reason(run(ModelType.MLP, rows, Map.of("trees", true))))
        .contains("No trees are grown", "--as table");
  }

  @Test
  void smallTablesAndEncodedItemsGetFiveFolds() {
    assertThat(reason(chosen(ExampleData.table(100))))
        .endsWith(
            "The run uses cross-validation with 5 folds and averages their networks, because the dataset is small.");
    assertThat(chosen(ExampleData.table(100)).hyperparameters().folds()).isEqualTo(5);
    assertThat(chosen(PHOTOS).hyperparameters().folds()).isEqualTo(5);
    assertThat(chosen(ExampleData.table(20_000)).hyperparameters().folds()).isOne();
    assertThat(chosen(ExampleData.drawings(100)).hyperparameters().folds()).isOne();
    assertThat(run(ModelType.MLP, ExampleData.table(100), Map.of()).hyperparameters().folds())
        .isOne();
  }

  @ParameterizedTest
  @CsvSource({"20, 9", "500, 150", "5000, 150", "50, 100000"})
  void recordingsGetRandomConvolutionsOrTheLstmWithFolds(long items, int steps) {
    TrainingData data = ExampleData.recordings(items, steps);

    assertThat(reason(chosen(data))).startsWith("Trainyard chose fixed random convolutions");
    assertThat(chosen(data).hyperparameters().folds()).isEqualTo(5);
    assertThat(run(ModelType.MLP, data, Map.of()).hyperparameters())
        .isEqualTo(chosen(data).hyperparameters());
    assertThat(run(ModelType.LSTM, data, Map.of()).hyperparameters().folds()).isEqualTo(5);
    assertThat(run(ModelType.LSTM, data, Map.of("folds", 1)).hyperparameters().folds()).isOne();
    assertThat(kind(run(null, data, Map.of("encoder", "none")))).isEqualTo("LSTM");
    assertThat(data.modelDefaults().get(1).hyperparameters())
        .isEqualTo(run(ModelType.LSTM, data, Map.of()).hyperparameters());
  }

  @Test
  void recordingsAreNoPictures() {
    TrainingData data = ExampleData.recordings(100, 150);

    assertThatThrownBy(() -> run(ModelType.CNN, data, Map.of()))
        .hasMessageContaining("these are recordings. Use an MLP or an LSTM.");
    assertThatThrownBy(() -> run(null, data, Map.of("encoder", "resnet18")))
        .hasMessageContaining("this dataset has none");
    assertThatThrownBy(() -> run(ModelType.LSTM, data, Map.of("shift", 0.1)))
        .hasMessageContaining("needs pictures");
  }

  @Test
  void aGivenNumberOfFoldsWins() {
    TrainingSpec one = run(null, ExampleData.table(100), Map.of("folds", 1));

    assertThat(one.hyperparameters().additional()).doesNotContainKey("folds");
    assertThat(reason(one)).doesNotContain("folds");
    assertThat(
            run(ModelType.CNN, ExampleData.drawings(100), Map.of("folds", 3))
                .hyperparameters()
                .folds())
        .isEqualTo(3);
  }

  @Test
  void foldsThatDoNotFitAreLeftOutOrRefused() {
    TrainingData table = ExampleData.table(100);
    List<Integer> large = List.of(1500, 1500);

    assertThat(run(null, table, Map.of("units", large)).hyperparameters().folds()).isEqualTo(2);
    assertThatThrownBy(() -> run(null, table, Map.of("units", large, "folds", 3)))
        .hasMessageContaining("folds can be at most 2 for this network");
    assertThatThrownBy(() -> run(null, ExampleData.table(8), Map.of("folds", 20)))
        .hasMessageContaining("for this dataset: each fold needs items of its own");
  }

  @Test
  void aTableGetsTheTabularRecipeUnlessTheModelTypeOrAnotherRecipeIsGiven() {
    TrainingData table = ExampleData.table(1000);
    Hyperparameters tabular = chosen(table).hyperparameters();
    Hyperparameters plain = run(ModelType.MLP, table, Map.of()).hyperparameters();

    assertThat(tabular.additional()).containsEntry("recipe", "tabular");
    assertThat(plain).isEqualTo(Hyperparameters.defaultsOf(ModelType.MLP, table.view()));
    assertThat(
            run(null, table, Map.of("recipe", "plain", "folds", 1, "trees", false))
                .hyperparameters())
        .isEqualTo(plain);
    Hyperparameters asked =
        run(ModelType.MLP, table, Map.of("recipe", "tabular")).hyperparameters();
    assertThat(tabular.additional()).containsAllEntriesOf(asked.additional());
    assertThat(asked.epochs()).isEqualTo(tabular.epochs());
    assertThat(asked.learningRate()).isEqualTo(tabular.learningRate());
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 9, 20, 1000, 100_000, 100_000_000})
  void theTabularRecipeFitsTablesOfAnySize(long rows) {
    Hyperparameters settings = chosen(ExampleData.table(rows)).hyperparameters();

    assertThat(settings.additional().containsKey("keep")).isEqualTo(rows >= 10);
    assertThat(settings.epochs() * rows).isLessThanOrEqualTo(Math.max(4_000_000, 4 * rows));
  }

  @Test
  void aSearchOfATableWithoutATypeVariesTheTabularRecipe() {
    SearchRequest search =
        new SearchRequest(
            "auto", Map.of("dropout", "0,0.3"), 2, null, null, TaskRequest.DEFAULTS, null);

    TrainingSpec trial =
        cluster
            .settings()
            .complete(null, search.common(), GivenSettings.of(search), ExampleData.table(1000));

    assertThat(trial.hyperparameters().additional()).containsEntry("recipe", "tabular");
  }

  @Test
  void oneColumnInAnotherLanguageNeedsTheMultilingualEncoder() {
    assertThat(kind(chosen(ExampleData.table(100, true)))).isEqualTo("minilm");
    assertThat(kind(chosen(ExampleData.table(100, true, false)))).isEqualTo("multilingual-minilm");
  }

  @Test
  void busyWorkersChangeTheTimeButNotTheEncoder() {
    TrainingData photos = ExampleData.pictures(2000, 224, 3);
    assertThat(reason(chosen(photos))).contains("2,000 items takes about 4 minutes");

    cluster.threads = new ClusterThreads(1, 2);
    assertThat(reason(chosen(photos))).contains("dinov2-small").contains("about 8 minutes");

    cluster.workers = 1;
    assertThat(kind(chosen(photos))).isEqualTo("resnet18");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void aComputerWhoseWorkerStartsOnDemandChoosesAsALocalCluster(int workersUp) {
    TrainingData photos = ExampleData.pictures(2000, 224, 3);
    TaskRequest request =
        new TaskRequest("data", null, null, null, null, null, null, null, null, Map.of());
    FakeResources now = new FakeResources();
    now.workers = workersUp;
    now.threads = workersUp == 0 ? ClusterThreads.of(List.of()) : cluster.threads;

    TrainingSpec planned =
        new RunSettings(new OnDemandResources(now, 2))
            .complete(null, request, GivenSettings.of(request), photos);

    assertThat(kind(planned)).isEqualTo("dinov2-small");
    assertThat(planned.hyperparameters()).isEqualTo(chosen(photos).hyperparameters());
    assertThat(reason(planned)).isEqualTo(reason(chosen(photos)));
  }

  @Test
  void threadsChangeTheTimeButNotTheSettings() {
    TrainingData photos = ExampleData.pictures(5000, 224, 3);
    TrainingSpec onTwo = chosen(photos);

    cluster.threads = new ClusterThreads(16, 16);

    assertThat(chosen(photos).hyperparameters()).isEqualTo(onTwo.hyperparameters());
    assertThat(reason(chosen(photos))).isNotEqualTo(reason(onTwo));
  }

  @Test
  void withoutWeightsARunLearnsFromScratchAndSaysWhy() {
    cluster.offline = true;

    assertThat(reason(chosen(PHOTOS)))
        .startsWith("Trainyard chose the CNN from scratch")
        .endsWith("No dinov2-small.");
    assertThat(kind(chosen(ExampleData.table(100, true)))).isEqualTo("MLP");
  }

  @Test
  void withoutANetworkAStoredEncoderOfTheSameKindIsUsed() {
    cluster.offline = true;
    cluster.stored.addAll(List.of(Encoder.RESNET18, Encoder.MINILM));

    assertThat(kind(chosen(PHOTOS))).isEqualTo("resnet18");
    assertThat(kind(chosen(ExampleData.table(100, false))))
        .as("minilm knows only English")
        .isEqualTo("MLP");
  }

  @Test
  void settingsThatNeedPixelsLeadToTheCnn() {
    assertThat(kind(run(null, PHOTOS, Map.of("filters", List.of(8, 8, 8, 8))))).isEqualTo("CNN");
    assertThat(kind(run(null, PHOTOS, Map.of("mirror", true)))).isEqualTo("CNN");
    assertThat(kind(run(null, PHOTOS, Map.of("encoder", "none")))).isEqualTo("CNN");
    assertThat(kind(run(null, PHOTOS, Map.of("mirror", false)))).isEqualTo("dinov2-small");
  }

  @Test
  void givenSettingsWinOverThoseOfTheChoice() {
    TrainingSpec spec =
        run(null, ExampleData.drawings(100), Map.of("encoder", "resnet18", "units", List.of(7)));

    assertThat(kind(spec)).isEqualTo("resnet18");
    assertThat(spec.hyperparameters().additional()).containsEntry("units", List.of(7));
    assertThat(reason(spec)).contains("`trainyard train cnn` may be better.");
  }

  @Test
  void aGivenModelTypeGetsAnEncoderOnlyOnRequest() {
    TrainingSpec plain = run(ModelType.MLP, ExampleData.pictures(150, 32, 3), Map.of());
    TrainingSpec head = run(ModelType.MLP, PHOTOS, Map.of("encoder", "resnet18"));

    assertThat(kind(plain)).isEqualTo("MLP");
    assertThat(head.choice()).isNull();
    assertThat(head.hyperparameters().epochs())
        .isEqualTo(PHOTOS.defaults(Encoder.RESNET18).epochs());
    assertThat(head.hyperparameters().get(HyperparameterCatalog.UNITS, ModelType.MLP))
        .isEqualTo(
            PHOTOS.defaults(Encoder.RESNET18).get(HyperparameterCatalog.UNITS, ModelType.MLP));
  }

  @Test
  void hashedWordsGetTheDefaultsOfAHead() {
    TrainingData texts = ExampleData.table(100, true);
    Hyperparameters hashed = run(ModelType.MLP, texts, Map.of()).hyperparameters();

    assertThat(hashed)
        .isEqualTo(run(null, texts, Map.of("encoder", "none", "folds", 1)).hyperparameters());
    assertThat(chosen(texts).hyperparameters().additional())
        .containsAllEntriesOf(hashed.additional())
        .containsKeys("encoder", "folds")
        .hasSize(hashed.additional().size() + 2);
  }

  @Test
  void anEncoderThatDoesNotFitIsRefusedWithThoseThatDo() {
    assertThatThrownBy(() -> run(null, PHOTOS, Map.of("encoder", "minilm")))
        .hasMessage(
            "The encoder minilm takes texts, and this dataset has none. Use dinov2-small or resnet18.");
    assertThatThrownBy(
            () -> run(ModelType.MLP, ExampleData.table(100), Map.of("encoder", "resnet18")))
        .hasMessageEndingWith("Train without an encoder.");
  }

  @Test
  void aTextEncoderIsRefusedForMnistThatIsNotStoredYet() {
    TaskRequest request =
        new TaskRequest(
            null, null, null, null, null, null, null, null, null, Map.of("encoder", "minilm"));

    assertThatThrownBy(
            () -> cluster.settings().complete(null, request, GivenSettings.of(request), null))
        .hasMessageStartingWith("The encoder minilm takes texts");
  }

  @Test
  void augmentationWithAnEncoderIsRefused() {
    assertThatThrownBy(() -> run(null, PHOTOS, Map.of("encoder", "resnet18", "zoom", 0.1)))
        .hasMessageStartingWith("zoom changes the pictures")
        .hasMessageEndingWith("Leave it out, or train a CNN.");
  }

  @Test
  void theRecommendationIsWhatARunWithoutATypeGets() {
    Recommendation offered =
        Objects.requireNonNull(cluster.settings().defaults(PHOTOS).recommended());

    assertThat(offered.choice()).isEqualTo(chosen(PHOTOS).choice());
    assertThat(
            TaskRequest.DEFAULTS
                .toSpec(offered.model(), offered.hyperparameters())
                .hyperparameters())
        .isEqualTo(chosen(PHOTOS).hyperparameters());
  }
}
