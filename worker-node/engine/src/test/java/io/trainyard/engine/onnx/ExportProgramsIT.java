package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.dataset.picture.PictureStyle.Measure;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.PaddedPicture;
import io.trainyard.data.picture.PredictionItem;
import io.trainyard.data.picture.ink.KnownStyles;
import io.trainyard.engine.encoder.PublishedWeights;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.table.export.ColumnInputs;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the programs of an export with the real onnxruntime for Python and for Node.js. */
@Tag("long")
class ExportProgramsIT {
  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"CHRONOS_2", "WHISPER_TINY"})
  void withAnEncoder(Encoder encoder) throws Exception {
    boolean pictures = encoder.input() == Encoder.Input.PICTURES;
    EncodedSample sample =
        pictures
            ? EncodedSample.photo(encoder, folder)
            : EncodedSample.row(encoder.key(), List.of(TableSample.number("stars", 3, 1)));
    WeightsSource weights = new PublishedWeights();
    sample.exportTo(folder, weights);

    // A pixel that lies between two values may be rounded to the other one.
    assertAnswers(
        sample.model(), sample.probabilities(weights), pictures ? 2e-3 : 1e-4, sample.arguments());
  }

  @ParameterizedTest
  @ValueSource(strings = {"whisper-tiny", Encoder.NONE})
  void forAClip(String encoder) throws Exception {
    EncodedSample sample = EncodedSample.clip(encoder, folder);
    WeightsSource weights = new PublishedWeights();
    sample.exportTo(folder, weights);

    assertAnswers(sample.model(), sample.probabilities(weights), 1e-4, sample.arguments());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, ColumnInputs.MAX_SEPARATE + 1})
  void forARow(int width) throws Exception {
    List<InputColumn> columns =
        IntStream.range(0, width)
            .<InputColumn>mapToObj(i ->
                i % 2 == 0
                    ? TableSample.number("Größe " + i, i, 1)
                    : TableSample.category("`${a}` " + i, "\"a\"", "b\nß"))
            .toList();
    TableSample table = TableSample.ofExample(columns);
    TrainedModel model = table.train();
    export(model, table.preparation());

    assertAnswers(model, table.predictions(model)[0], 1e-4, List.of());
  }

  @ParameterizedTest
  @CsvSource({"PAD, 1", "PAD, 3", "STRETCH, 3", "DRAWING, 1"})
  void forAPicture(Fit fit, int channels) throws Exception {
    ItemShape shape = channels == 1 ? ItemShape.of(12, 17) : ItemShape.of(12, 17, 3);
    BufferedImage picture = new BufferedImage(17, 12, BufferedImage.TYPE_INT_RGB);
    Random random = new Random(3);
    for (int x = 4; x < 13; x++) {
      picture.setRGB(x, 5, fit == Fit.DRAWING ? 0x010101 * 10 * x : random.nextInt());
    }
    Path file = folder.resolve("picture.png");
    ImageIO.write(picture, "png", file.toFile());
    PicturePreparation preparation = PicturePreparation.of(fit);
    TrainedModel model = TrainedSamples.train(ModelType.CNN, shape, 5, null);
    export(model, preparation);

    byte[] item =
        PredictionItem.of(
                Files.readAllBytes(file), shape, preparation, Invert.AUTO, PictureUse.Fit.WHOLE)
            .item();
    assertAnswers(model, TestModels.predict(model, List.of(item))[0], 2e-3, List.of("picture.png"));
  }

  /** The programs scale with other libraries, so the pixels are only nearly the same. */
  @Test
  void forALargeDarkDrawing() throws Exception {
    ItemShape shape = ItemShape.of(28, 28);
    BufferedImage picture = new BufferedImage(200, 150, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < 200 * 150; i++) {
      boolean ink = i % 200 > 30 && i % 200 < 60 && i / 200 > 20 && i / 200 < 120;
      picture.setRGB(i % 200, i / 200, ink ? 0 : 0xFFFFFF);
    }
    Path file = folder.resolve("picture.png");
    ImageIO.write(picture, "png", file.toFile());
    PicturePreparation preparation = PicturePreparation.of(Fit.DRAWING);
    TrainedModel model = TrainedSamples.train(ModelType.CNN, shape, 5, null);
    export(model, preparation);

    byte[] item =
        PredictionItem.of(
                Files.readAllBytes(file), shape, preparation, Invert.AUTO, PictureUse.Fit.AUTO)
            .item();
    assertAnswers(model, TestModels.predict(model, List.of(item))[0], 2e-2, List.of("picture.png"));
  }

  @ParameterizedTest
  @CsvSource({"true, 2", "false, 30"})
  void forADrawingInTheShadeWithAMeasuredStyle(boolean lines, int pen) throws Exception {
    ItemShape shape = ItemShape.of(28, 28);
    BufferedImage picture = new BufferedImage(200, 150, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < 200 * 150; i++) {
      int right = i % 200 - 40;
      int up = 110 - i / 200;
      boolean ink =
          Math.min(right, up) >= 0 && Math.min(right, up) < pen && Math.max(right, up) < 80;
      picture.setRGB(i % 200, i / 200, 0x010101 * (ink ? 20 : 140 - i % 200 / 4));
    }
    Path file = folder.resolve("picture.png");
    ImageIO.write(picture, "png", file.toFile());
    PictureStyle mnist = KnownStyles.MNIST;
    Measure middle = new Measure(0.5, 0.5, 0.5, false);
    PictureStyle objects =
        new PictureStyle(
            mnist.paper(),
            new PictureStyle.Ink(true, mnist.ink().contrast(), null, false),
            new PictureStyle.Place(new Measure(1, 1, 1, false), middle, middle, false),
            false);
    PicturePreparation preparation =
        PicturePreparation.of(Fit.DRAWING).with(lines ? mnist : objects);
    TrainedModel model = TrainedSamples.train(ModelType.CNN, shape, 5, null);
    export(model, preparation);

    byte[] item =
        PredictionItem.of(
                Files.readAllBytes(file), shape, preparation, Invert.AUTO, PictureUse.Fit.AUTO)
            .item();
    assertAnswers(model, TestModels.predict(model, List.of(item))[0], 2e-2, List.of("picture.png"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 560})
  void forADetector(int resolution) throws Exception {
    EncodedSample sample = EncodedSample.forDetector(folder, resolution);
    WeightsSource weights = new PublishedWeights();
    sample.exportTo(folder, weights);
    BoundingBox place = PaddedPicture.placeOf(1700, 2400, ItemShape.of(56, 84, 3));
    ClassBox best =
        ClassBox.inside(place, ClassBox.ofOutputs(sample.probabilities(weights))).get(0);
    BoundingBox box = best.bounds().mapped(place, new BoundingBox(0, 0, 1700, 2400));

    List<String> printed = new ArrayList<>(ExampleRuns.pythonAndNode(folder, sample.arguments()));
    printed.add(ExampleRuns.javaLines(folder, "onnxruntime", "photo.jpg"));

    for (String lines : printed) {
      // The name of a class ends with its index.
      double[] first =
          Stream.of(lines.lines().findFirst().orElseThrow().split(" "))
              .skip(1)
              .mapToDouble(Double::parseDouble)
              .toArray();
      assertThat(Arrays.copyOf(first, 2))
          .containsExactly(new double[] {best.classIndex(), best.probability()}, within(2e-4));
      assertThat(Arrays.copyOfRange(first, 2, 6))
          .containsExactly(
              new double[] {box.xmin(), box.ymin(), box.xmax(), box.ymax()}, within(1.0));
    }
  }

  private void assertAnswers(
      TrainedModel model, float[] expected, double tolerance, List<String> arguments)
      throws Exception {
    TestedVersionsTest.assertEveryImportHasAVersion(folder);
    for (String printed : ExampleRuns.pythonAndNode(folder, arguments)) {
      ExampleRuns.assertAnswer(printed, expected, model, tolerance);
    }
  }

  private void export(TrainedModel model, Preparation preparation) throws IOException {
    Path file = folder.resolve("package.zip");
    try (OutputStream out = Files.newOutputStream(file)) {
      OnnxPackage.write(
          TrainedSamples.parameters(model), preparation, TrainedSamples.NO_WEIGHTS, out);
    }
    ExampleRuns.unpack(file, folder);
  }
}
