package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.simd.SimdAvailability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapModelTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"plain, 7, 1", "plain, 1100, 2", "tabular, 5, 5", "tabular, 600, 2"})
  void predictsWithTheBitsOfTheTrainedModel(String recipe, int columns, int networks)
      throws IOException {
    Assumptions.assumeTrue(SimdAvailability.isAvailable(), "needs the fast path");
    Random random = new Random(columns);
    TrainedModel trained = model(recipe, columns, networks, random);
    Path file = folder.resolve("model.zip");
    TestModels.write(trained, file);
    List<float[]> items = Stream.generate(() -> values(columns, 1, random)).limit(300).toList();

    PredictingModel served = ModelFile.readToServe(file);

    assertThat(served).isInstanceOf(HeapModel.class);
    float[][] expected = trained.predict(items);
    assertThat(expected[0]).isNotEqualTo(expected[1]);
    assertThat(served.predict(items)).isDeepEqualTo(expected);
    List<CompletableFuture<float[]>> atOnce =
        items.stream()
            .limit(40)
            .map(item ->
                CompletableFuture.supplyAsync(
                    () -> served.predict(List.of(item))[0], task -> new Thread(task).start()))
            .toList();
    assertThat(atOnce.stream().map(CompletableFuture::join).toArray(float[][]::new))
        .isDeepEqualTo(Arrays.copyOf(expected, atOnce.size()));
  }

  private static TrainedModel model(String recipe, int columns, int count, Random random) {
    Hyperparameters settings =
        new Hyperparameters(
            1, 8, 0.001, 1, Map.of("recipe", recipe, "units", List.of(101, 9), "dropout", 0.2));
    ModelProvenance provenance =
        new ModelProvenance(
            ModelType.MLP,
            "d".repeat(64),
            false,
            List.of(columns),
            3,
            List.of("a", "b", "c"),
            settings,
            1,
            10,
            SoftwareVersions.current(),
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    List<Network> networks =
        Stream.generate(() -> Network.initialise(provenance.layout(), settings))
            .limit(count)
            .toList();
    for (Network network : networks) {
      network.restoreParameters(FloatArray.of(values((int) network.parameterCount(), 0.3, random)));
    }
    return new TrainedModel(networks, provenance);
  }

  private static float[] values(int count, double deviation, Random random) {
    float[] values = new float[count];
    for (int i = 0; i < count; i++) {
      values[i] = (float) (deviation * random.nextGaussian());
    }
    return values;
  }
}
