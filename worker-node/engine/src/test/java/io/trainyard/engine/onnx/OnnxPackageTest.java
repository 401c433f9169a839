package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.PredictionItem;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.table.export.ColumnInputs;
import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the Java program in the package as it is, with nothing but ONNX Runtime. */
@Tag("long")
class OnnxPackageTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theProgramPreparesAPictureLikeAPrediction(int channels) throws Exception {
    ItemShape shape = channels == 1 ? ItemShape.of(12, 17) : ItemShape.of(12, 17, 3);
    BufferedImage picture = new BufferedImage(40, 23, BufferedImage.TYPE_INT_ARGB);
    Random random = new Random(3);
    for (int i = 0; i < 40 * 20; i++) {
      picture.setRGB(i % 40, i / 40, random.nextInt());
    }
    assertPreparedAlike(picture, shape, PicturePreparation.of(Fit.PAD));
  }

  @Test
  void theProgramKnowsTheWhiteOfTwelveBits() throws Exception {
    BufferedImage picture = new BufferedImage(17, 12, BufferedImage.TYPE_USHORT_GRAY);
    picture.getRaster().setPixels(0, 0, 17, 12, new Random(3).ints(17 * 12, 0, 4500).toArray());

    assertPreparedAlike(
        picture,
        ItemShape.of(12, 17),
        new PicturePreparation(Fit.PAD, 4095, null, null, null, null, null));
  }

  /** An image with a palette, as programs save small drawings: the first colour is the paper. */
  @ParameterizedTest
  @CsvSource({"DRAWING, 1", "STRETCH, 1", "STRETCH, 3"})
  void theProgramReadsTheColoursOfAPicture(Fit fit, int channels) throws Exception {
    ItemShape shape = channels == 1 ? ItemShape.of(12, 17) : ItemShape.of(12, 17, 3);
    byte[] light = {(byte) 250, 20};
    BufferedImage picture =
        new BufferedImage(
            17, 12, BufferedImage.TYPE_BYTE_BINARY, new IndexColorModel(1, 2, light, light, light));
    for (int x = 4; x < 13; x++) {
      picture.getRaster().setSample(x, 5, 0, 1);
    }
    assertPreparedAlike(picture, shape, PicturePreparation.of(fit));
  }

  private void assertPreparedAlike(
      BufferedImage picture, ItemShape shape, PicturePreparation preparation) throws Exception {
    TrainedModel model = TrainedSamples.train(ModelType.CNN, shape, 5, null);
    Path file = folder.resolve("picture.png");
    ImageIO.write(picture, "png", file.toFile());
    unpack(model, preparation);

    byte[] item =
        PredictionItem.of(
                Files.readAllBytes(file), shape, preparation, Invert.AUTO, PictureUse.Fit.AUTO)
            .item();
    ExampleRuns.assertAnswer(
        ExampleRuns.java(folder, "onnxruntime", "picture.png"),
        TestModels.predict(model, List.of(item))[0],
        model);
  }

  @Test
  void theProgramClassifiesARow() throws Exception {
    List<InputColumn> columns =
        List.of(
            TableSample.number("Größe", 1.7, 0.2),
            TableSample.category("```\\u0041", "\"a\"", "b\nc"),
            TableSample.number("signed up", 1.7e9, 1e7));
    assertAnswerForTheExample(columns);
  }

  @Test
  void theReadmeNamesTheItemsOfAList() throws Exception {
    List<CellPart> items =
        List.of(
            CellPart.flag(CellPart.Kind.ITEM, 0, "tv"),
            CellPart.flag(CellPart.Kind.ITEM, 0, "spa"));
    TableSample table =
        TableSample.ofExample(
            List.of(
                new InputColumn.CategoryInput(
                    "extras", List.of("tv", "tv|spa"), "tv", List.of(), "tv", items, null)));
    unpack(table.train(), table.preparation());

    assertThat(Files.readString(folder.resolve("README.md")))
        .contains("between its items: tv, spa, or another text");
  }

  @Test
  void theProgramClassifiesARowWithManyColumns() throws Exception {
    List<InputColumn> columns = new ArrayList<>();
    for (int i = 0; i <= ColumnInputs.MAX_SEPARATE; i++) {
      columns.add(
          i % 2 == 0
              ? TableSample.number("number " + i, i, 1)
              : TableSample.category("Text " + i, "a", "ß"));
    }
    assertAnswerForTheExample(columns);
  }

  private void assertAnswerForTheExample(List<InputColumn> columns) throws Exception {
    TableSample table = TableSample.ofExample(columns);
    TrainedModel model = table.train();
    unpack(model, table.preparation());

    ExampleRuns.assertAnswer(
        ExampleRuns.java(folder, "onnxruntime"), table.predictions(model)[0], model);
  }

  private void unpack(TrainedModel model, Preparation preparation) throws IOException {
    Path file = folder.resolve("package.zip");
    try (OutputStream out = Files.newOutputStream(file)) {
      OnnxPackage.write(
          TrainedSamples.parameters(model), preparation, TrainedSamples.NO_WEIGHTS, out);
    }
    ExampleRuns.unpack(file, folder);
    assertThat(Files.readString(folder.resolve("README.md")))
        .contains("```python\n" + Files.readString(folder.resolve("classify.py")) + "```")
        .contains("```javascript\n" + Files.readString(folder.resolve("classify.mjs")) + "```")
        .contains("```java\n" + Files.readString(folder.resolve("Classify.java")) + "```");
  }
}
