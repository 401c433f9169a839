package io.trainyard.engine.onnx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.table.predict.PredictionRowPreparer;
import io.trainyard.engine.model.InvalidModelException;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.novelty.ColumnRanges;
import io.trainyard.engine.novelty.NoveltyDetector;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The graph has the mean of the networks, the temperature, the threshold and the test. */
class CalibratedExportTest {

  private static final ItemShape PICTURE = ItemShape.of(18, 22, 3);

  private static final TablePreparation TABLE =
      TableSample.of(
              0,
              List.of(
                  TableSample.category("colour", "red", "blue"),
                  TableSample.number("length", 3, 2)))
          .preparation();

  private final Random random = new Random(1);

  @TempDir Path folder;

  private static float[] row(String colour, double length) {
    return new PredictionRowPreparer(TABLE)
        .encode(Map.of("colour", colour, "length", length))
        .numbers();
  }

  private CalibratedModel tableModel() throws IOException {
    List<float[]> rows =
        IntStream.range(0, 60)
            .mapToObj(i -> row(i % 3 == 0 ? "red" : "blue", 2 + i / 10.0))
            .toList();
    return CalibratedModel.of(ModelType.MLP, ItemShape.of(3), TABLE, rows, folder);
  }

  @Test
  void marksRowsAndFillsHugeNumbersLikeAPrediction() throws Exception {
    CalibratedModel table = tableModel();
    String[][] colours = {
      {"red"}, {"blue"}, {"green"}, {"red"}, {"red"}, {"red"}, {"red"}, {"red"}
    };
    double[][] lengths = {
      {3}, {7}, {3}, {5000}, {-1e11}, {1e39}, {3e38}, {Double.NEGATIVE_INFINITY}
    };
    List<float[]> rows =
        IntStream.range(0, lengths.length)
            .mapToObj(i -> row(colours[i][0], lengths[i][0]))
            .toList();
    float[][] answers = table.model().predict(rows);
    OrtEnvironment runtime = OrtEnvironment.getEnvironment();

    boolean[] marks =
        table.assertGraphAgrees(
            (answers[0][1] + answers[1][1]) / 2.0,
            rows,
            Map.of(
                "colour",
                OnnxTensor.createTensor(runtime, colours),
                "length",
                OnnxTensor.createTensor(runtime, lengths)));

    assertThat(table.model().provenance().temperature()).isLessThan(0.7);
    assertThat(marks).containsExactly(false, false, true, true, true, false, false, false);
  }

  @Test
  void theProgramPrintsTheClassOfTheThresholdAndTheMark() throws Exception {
    CalibratedModel table = tableModel();
    float[] answer = table.model().predict(List.of(row("blue", 4)))[0];
    int unlikely = answer[1] < 0.5 ? 1 : 0;
    NoveltyDetector narrow =
        new NoveltyDetector(
            new ColumnRanges(new float[] {1, 1}, new float[] {1, 2}, 0, null), null);
    ModelParameters stored =
        new ModelParameters(
            table.model().provenance(),
            table.parameters().networks(),
            table.model().trees(),
            narrow,
            unlikely == 1 ? 1e-6 : 1 - 1e-6,
            null);
    try (OutputStream out = Files.newOutputStream(folder.resolve("onnx.zip"))) {
      OnnxPackage.write(stored, TABLE, TrainedSamples.NO_WEIGHTS, out);
    }
    ExampleRuns.unpack(folder.resolve("onnx.zip"), folder);

    String[] printed = ExampleRuns.java(folder, "onnxruntime").split(" ", -1);

    assertThat(printed).hasSize(4).startsWith("Größe", "" + unlikely).endsWith("unfamiliar");
    assertThat(Float.parseFloat(printed[2])).isCloseTo(answer[unlikely], within(1e-4f));
    assertThat(folder.resolve("README.md"))
        .content(UTF_8)
        .contains("| `unfamiliar` | bool |", "Größe 1 from a probability of");
  }

  /** A dark bar at some height on a light background, with so much noise. */
  private byte[] picture(int noise) {
    byte[] pixels = new byte[PICTURE.size()];
    int top = 5 + random.nextInt(4);
    int light = 170 + random.nextInt(40);
    for (int i = 0; i < pixels.length; i++) {
      int row = i / (PICTURE.size() / PICTURE.length(0));
      pixels[i] =
          (byte) ((row >= top && row < top + 4 ? 50 : light) + random.nextInt(-noise, noise + 1));
    }
    return pixels;
  }

  @Test
  void marksPicturesLikeAPrediction() throws Exception {
    List<float[]> training =
        Stream.generate(() -> TestModels.numbers(picture(3))).limit(80).toList();
    CalibratedModel model =
        CalibratedModel.of(
            ModelType.LSTM,
            PICTURE,
            PicturePreparation.of(PicturePreparation.Fit.PAD),
            training,
            folder);
    List<byte[]> pictures = IntStream.range(0, 45).mapToObj(this::picture).toList();
    ByteBuffer pixels = ByteBuffer.allocateDirect(pictures.size() * PICTURE.size());
    pictures.forEach(pixels::put);
    long[] shape = {pictures.size(), 18, 22, 3};

    boolean[] marks =
        model.assertGraphAgrees(
            null,
            pictures.stream().map(TestModels::numbers).toList(),
            Map.of(
                "pictures",
                OnnxTensor.createTensor(
                    OrtEnvironment.getEnvironment(), pixels.flip(), shape, OnnxJavaType.UINT8)));

    assertThat(marks[3]).isFalse();
    assertThat(marks[44]).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'columns':{'lowest':[0],'highest':[1],'slack':1}}",
        "{'columns':{'lowest':[0,0],'highest':[1,1e99],'slack':1}}",
        "{'columns':{'lowest':[0,0],'slack':1}}",
        "{'prototypes':{'view':{'type':'part','from':2,'size':2},'means':[1,2],'limit':1}}",
        "{'prototypes':{'view':{'type':'part','from':0,'size':2},'means':[1,2,3],'limit':1}}",
        "{'prototypes':{'view':{'type':'part','from':0,'size':0},'means':[1],'limit':1}}",
        "{'prototypes':{'view':{'type':'other'},'means':[1],'limit':1}}"
      })
  void aFileWithAnImpossibleSummaryIsRefused(String json) throws IOException {
    var _ = tableModel();
    Path file = folder.resolve("model.zip");
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.writeString(zip.getPath("familiarity.json"), json.replace('\'', '"'));
    }

    assertThatThrownBy(() -> ModelFile.check(file))
        .isInstanceOf(InvalidModelException.class)
        .hasMessageContaining("familiarity.json");
  }
}
