package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ModelType;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReadForPredictionTest {
  private static final List<byte[]> ITEMS = List.of(new byte[784], item());

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void predictsTheSameAsTheFullModel(ModelType type) throws IOException {
    TrainedModel model = ModelFileTest.trained(type);
    Path file = folder.resolve("model.zip");
    TestModels.write(model, file);

    TrainedModel read = ModelFile.readForPrediction(file);

    assertThat(TestModels.predict(read, ITEMS)).isDeepEqualTo(TestModels.predict(model, ITEMS));
    read.release();
    assertThat(TestModels.predict(model, ITEMS)).hasDimensions(2, 10);
  }

  @Test
  void createsNeitherGradientsNorMoments() throws IOException {
    Path file = folder.resolve("model.zip");
    TestModels.write(ModelFileTest.trained(ModelType.CNN), file);

    TrainedModel read = ModelFile.readForPrediction(file);
    TestModels.predict(read, ITEMS);

    assertThat(read.network().dl4j().gradients()).isNull();
    assertThat(read.network().dl4j().updater(false)).isNull();
  }

  @Test
  void readsParametersWithoutBuildingANetwork() throws IOException {
    TrainedModel model = ModelFileTest.trained(ModelType.LSTM);
    Path file = folder.resolve("model.zip");
    TestModels.write(model, file);

    ModelParameters read = ModelFile.readParameters(file);

    float[] values = new float[read.networks().get(0).remaining() / Float.BYTES];
    read.networks().get(0).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values);
    assertThat(values).isEqualTo(model.network().parameters());
    assertThat(read.provenance()).isEqualTo(model.provenance());
  }

  private static byte[] item() {
    byte[] item = new byte[784];
    for (int i = 0; i < item.length; i++) {
      item[i] = (byte) (i * 7);
    }
    return item;
  }
}
