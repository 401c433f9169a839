package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Random weights tell a picture from its mirror image as well as trained ones. */
class MirrorAveragingTest {
  private static final ItemShape SHAPE = ItemShape.of(12, 17, 3);
  private static final Hyperparameters RELEASED =
      new Hyperparameters(1, 8, 0.001, 7, Map.of("mirror", true));
  private static final Hyperparameters AVERAGED =
      new Hyperparameters(1, 8, 0.001, 7, Map.of("mirror", true, "averagedAnswers", true));

  @TempDir Path folder;
  private final byte[] picture = randomPicture();
  private final List<float[]> bothViews =
      List.of(TestModels.numbers(picture), TestModels.numbers(mirrored(picture)));

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void aPictureAndItsMirrorImageGetTheMeanOfTheAnswersOfAReleasedModel(ModelType type)
      throws IOException {
    float[][] single = served(model(type, RELEASED, 1, Network::initialise)).predict(bothViews);
    float[] mean = new float[single[0].length];
    for (int i = 0; i < mean.length; i++) {
      mean[i] = (single[0][i] + single[1][i]) / 2;
    }
    TrainedModel trained = model(type, AVERAGED, 1, Network::initialise);
    TrainedModel fallback = model(type, AVERAGED, 1, Network::withDl4jLayers);

    assertThat(Math.abs(single[0][0] - mean[0])).isGreaterThan(1e-4f);
    for (PredictingModel model : List.of(trained, served(trained), fallback)) {
      assertThat(List.of(model.predict(bothViews)))
          .allSatisfy(answer -> assertThat(answer).containsExactly(mean, within(1e-5f)));
    }
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"CNN, 1", "LSTM, 2"})
  void theProgramInTheReadmeAveragesToo(ModelType type, int networks) throws Exception {
    TrainedModel model = model(type, AVERAGED, networks, Network::initialise);
    BufferedImage image = new BufferedImage(17, 12, BufferedImage.TYPE_3BYTE_BGR);
    image.getRaster().setDataElements(0, 0, 17, 12, picture);
    Path input = folder.resolve("picture.png");
    ImageIO.write(image, "png", input.toFile());

    String[] said = ReadmeProgram.run(write(model), 1, input).get(0).split(" ", 2);

    assertThat(Float.parseFloat(said[1]))
        .isCloseTo(model.predict(bothViews)[0][Integer.parseInt(said[0])], within(1e-5f));
    assertThat(ModelReadme.of(model.provenance())).contains("## Mirror images");
  }

  @Test
  void theReadmeOfAReleasedModelLacksOnlyTheSectionOnMirrorImages() {
    String averaged = readmeBeforeProgram(AVERAGED);

    assertThat(averaged).contains("swapped.\n\n## Mirror images", "does.\n\n## Use the model");
    assertThat(readmeBeforeProgram(RELEASED))
        .isEqualTo(averaged.replaceAll("(?s)## Mirror images.*(?=## Use)", ""));
  }

  private static String readmeBeforeProgram(Hyperparameters settings) {
    var preparation = PicturePreparation.of(PicturePreparation.Fit.PAD);
    String readme = ModelReadme.of(provenance(ModelType.CNN, settings, preparation));
    return readme.substring(0, readme.indexOf("```"));
  }

  private static ModelProvenance provenance(
      ModelType type, Hyperparameters settings, @Nullable PicturePreparation preparation) {
    return ModelProvenance.untrained(
            type,
            "0f".repeat(32),
            false,
            SHAPE.dimensions(),
            List.of("0", "1", "2"),
            settings,
            preparation)
        .withProgress(settings, 1, 3);
  }

  private static TrainedModel model(
      ModelType type, Hyperparameters settings, int networks, Network.Factory factory) {
    ModelProvenance provenance = provenance(type, settings, null);
    return new TrainedModel(
        IntStream.range(0, networks)
            .mapToObj(seed -> new Hyperparameters(1, 8, 0.001, seed, settings.additional()))
            .map(own -> factory.create(provenance.layout(), own))
            .toList(),
        provenance);
  }

  private PredictingModel served(TrainedModel model) throws IOException {
    return ModelFile.readToServe(write(model));
  }

  private Path write(TrainedModel model) throws IOException {
    Path file = folder.resolve("model.zip");
    TestModels.write(model, file);
    return file;
  }

  private static byte[] randomPicture() {
    byte[] pixels = new byte[SHAPE.size()];
    new Random(1).nextBytes(pixels);
    return pixels;
  }

  private static byte[] mirrored(byte[] pixels) {
    byte[] mirrored = new byte[pixels.length];
    for (int row = 0; row < 12; row++) {
      for (int column = 0; column < 17; column++) {
        System.arraycopy(
            pixels, (row * 17 + column) * 3, mirrored, (row * 17 + 16 - column) * 3, 3);
      }
    }
    return mirrored;
  }
}
