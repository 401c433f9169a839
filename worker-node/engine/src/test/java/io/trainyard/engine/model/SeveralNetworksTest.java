package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.targets.Calibration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeveralNetworksTest {

  private static final List<byte[]> ITEMS = List.of(item(3), item(5));

  @TempDir Path folder;

  private final TrainedModel model =
      new TrainedModel(
          IntStream.range(0, 3).mapToObj(SeveralNetworksTest::network).toList(),
          ModelFileTest.provenance(ModelType.LSTM));

  @Test
  void predictsTheMeanOfItsNetworks() {
    double[] alone =
        model.networks().stream()
            .mapToDouble(network ->
                TestModels.predict(new TrainedModel(List.of(network), model.provenance()), ITEMS)[
                    1][4])
            .toArray();

    assertThat(alone).doesNotHaveDuplicates();
    assertThat((double) TestModels.predict(model, ITEMS)[1][4])
        .isCloseTo((alone[0] + alone[1] + alone[2]) / 3, within(1e-6));
  }

  @Test
  void predictsTheSameAfterWritingAndReading() throws IOException {
    TrainedModel calibrated = model.with(model.provenance().with(Calibration.of(0.5, null, null)));
    Path file = written(calibrated);

    assertThat(ModelFile.check(file).networkCount()).isEqualTo(3);
    assertThat(TestModels.predict(TestModels.readWithState(file), ITEMS))
        .isDeepEqualTo(TestModels.predict(calibrated, ITEMS));
    assertThat(TestModels.predict(ModelFile.readForPrediction(file), ITEMS))
        .isDeepEqualTo(TestModels.predict(calibrated, ITEMS));
    assertThat(ModelFile.readState(file, 2).parameters().toArray())
        .isEqualTo(model.networks().get(2).parameters());
  }

  @Test
  void refusesAFileThatLacksANetwork() throws IOException {
    Path file = written(model);
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.delete(zip.getPath("coefficients-3.bin"));
    }

    assertThatThrownBy(() -> ModelFile.check(file))
        .hasMessage("The model file lacks the entry coefficients-3.bin.");
  }

  @Test
  void refusesAFileWithMoreNetworksThanItStates() throws IOException {
    Path file = written(model);
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.copy(zip.getPath("coefficients-3.bin"), zip.getPath("coefficients-4.bin"));
    }

    assertThatThrownBy(() -> ModelFile.check(file)).hasMessageContaining("coefficients-4.bin");
  }

  @Test
  void carriesAnAssessment() throws IOException {
    assertThat(ModelFile.readAssessment(written(model), Note.class)).isEmpty();

    Path file = written(model.withAssessment("{\"items\":7}".getBytes(StandardCharsets.UTF_8)));

    assertThat(ModelFile.readAssessment(file, Note.class)).contains(new Note(7));
    assertThatThrownBy(() -> ModelFile.readAssessment(file, String[].class))
        .hasMessage("The model file has an unreadable assessment.json.");
  }

  record Note(int items) {}

  private Path written(TrainedModel content) throws IOException {
    Path file = folder.resolve("model.zip");
    TestModels.write(content, file);
    return file;
  }

  private static Network network(int seed) {
    Network network = RandomBatches.network(ModelType.LSTM);
    network.trainStep(RandomBatches.batch(network, 2, seed));
    return network;
  }

  private static byte[] item(int step) {
    byte[] item = new byte[784];
    IntStream.range(0, item.length).forEach(i -> item[i] = (byte) (i * step));
    return item;
  }
}
