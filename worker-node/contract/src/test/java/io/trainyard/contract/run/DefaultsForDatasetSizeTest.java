package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultsForDatasetSizeTest {

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void picturesLikeMnistKeepTheDefaultsOfTheModel(ModelType model) {
    for (long items : new long[] {40_000, 55_000, 60_000, 5_000_000}) {
      assertThat(Hyperparameters.defaultsOf(model, pictures(items)))
          .isEqualTo(Hyperparameters.defaultsOf(model));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "5, 4, 100",
    "114, 16, 32",
    "600, 32, 20",
    "3_500, 128, 20",
    "20_000, 128, 20",
    "50_000, 128, 8",
    "1_000_000, 128, 3"
  })
  void tablesGetTheMeasuredDefaults(String rows, int batchSize, int epochs) {
    long items = Long.parseLong(rows.replace("_", ""));

    assertThat(Hyperparameters.defaultsOf(ModelType.MLP, table(items)))
        .isEqualTo(Hyperparameters.of(epochs, batchSize, 0.001, 42));
  }

  @Test
  void fewPicturesGetSmallBatchesAndMoreEpochs() {
    Hyperparameters pictures = Hyperparameters.defaultsOf(ModelType.CNN, pictures(600));

    assertThat(pictures.batchSize()).isEqualTo(32);
    assertThat(pictures.epochs()).isEqualTo(27);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3, 7, 8, 9, 100, 112, 2_000, 100_000, 3_000_000_000L})
  void aBatchNeverHasMoreItemsThanTheDataset(long items) {
    Hyperparameters defaults = Hyperparameters.defaultsOf(ModelType.MLP, table(items));

    assertThat((long) defaults.batchSize()).isBetween(1L, Math.min(items, 128));
    assertThat(Integer.bitCount(defaults.batchSize())).isEqualTo(1);
    assertThat(defaults.epochs()).isBetween(3, 100);
  }

  @Test
  void aRequestTakesOnlyItsMissingFieldsFromTheDefaults() {
    TaskRequest request =
        new TaskRequest("t", null, 4, null, null, null, null, null, null, Map.of());

    Hyperparameters settings = request.toSpec(ModelType.MLP, table(600)).hyperparameters();

    assertThat(settings.batchSize()).isEqualTo(4);
    assertThat(settings.epochs()).isEqualTo(20);
  }

  private static DatasetView table(long items) {
    return dataset(items, DatasetManifest.TABULAR_CLASSIFICATION);
  }

  private static DatasetView pictures(long items) {
    return dataset(items, DatasetManifest.IMAGE_CLASSIFICATION);
  }

  @Test
  void largePicturesGetSmallerBatchesBecauseOfTheirMemory() {
    DatasetView photos =
        dataset(50_000, DatasetManifest.IMAGE_CLASSIFICATION, List.of(224, 224, 3));

    assertThat(Hyperparameters.defaultsOf(ModelType.CNN, photos).batchSize()).isEqualTo(32);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "28; 28; 32,64; 512,256", "32; 32; 32,64; 512,256", "64; 64; 32,64,64; 512,256",
        "128; 128; 16,32,64,64; 128,256", "168; 224; 16,16,32,64,64; 64,256",
            "12; 900; 32,64; 256,256"
      })
  void theLayersFitTheSizeOfThePictures(int rows, int columns, String filters, String units) {
    DatasetView photos =
        dataset(150, DatasetManifest.IMAGE_CLASSIFICATION, List.of(rows, columns, 3));

    assertThat(
            Hyperparameters.defaultsOf(ModelType.CNN, photos)
                .get(HyperparameterCatalog.FILTERS, ModelType.CNN))
        .isEqualTo(HyperparameterCatalog.FILTERS.fromText(filters));
    assertThat(
            Hyperparameters.defaultsOf(ModelType.MLP, photos)
                .get(HyperparameterCatalog.UNITS, ModelType.MLP))
        .isEqualTo(HyperparameterCatalog.UNITS.fromText(units));
  }

  @ParameterizedTest
  @CsvSource({"MLP, 32, 0.001", "MLP, 64, 0.0003", "MLP, 224, 0.00003", "CNN, 224, 0.001"})
  void anMlpLearnsLargePicturesMoreSlowly(ModelType model, int side, double rate) {
    DatasetView photos = dataset(150, DatasetManifest.IMAGE_CLASSIFICATION, List.of(side, side, 3));

    assertThat(Hyperparameters.defaultsOf(model, photos).learningRate()).isEqualTo(rate);
  }

  private static DatasetView dataset(long items, String kind) {
    return dataset(items, kind, List.of(4));
  }

  private static DatasetView dataset(long items, String kind, List<Integer> itemShape) {
    List<String> labels = List.of("a", "b");
    return new DatasetView(
        "d",
        "d",
        "",
        false,
        Instant.EPOCH,
        itemShape,
        2,
        labels,
        items,
        0,
        0,
        1,
        1,
        1,
        1,
        List.of(),
        kind,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
