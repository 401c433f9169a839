package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OrtEnvironment;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.HashedWords;
import io.trainyard.engine.encoder.TinyWeights;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.novelty.ColumnRanges;
import io.trainyard.engine.novelty.FeatureSlice;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.novelty.Prototypes;
import io.trainyard.engine.table.export.ColumnInputs;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Java programs of models with an encoder as they are. */
@Tag("long")
class EncodedExportTest {
  private static final String WITH_TOKENIZERS = "onnxruntime|tokenizers|api-0|gson|jna|slf4j-api";

  @TempDir Path folder;
  private WeightsSource weights;

  @BeforeEach
  void createWeights() {
    weights = new TinyWeights(folder);
  }

  @Test
  void theProgramClassifiesAPhotoThatIsNotSquare() throws Exception {
    assertExportAnswers(EncodedSample.photo(Encoder.DINOV2_SMALL, folder));

    assertThat(folder.resolve("README.md"))
        .content()
        .contains("items x 168 x 224 x 3", "facebook/dinov2-small", "Apache-2.0")
        .contains("onnxruntime-" + OrtEnvironment.getEnvironment().getVersion() + ".jar");
  }

  @Test
  void theProgramClassifiesAClip() throws Exception {
    assertExportAnswers(EncodedSample.clip(Encoder.NONE, folder));

    assertThat(folder.resolve("README.md")).content().contains("hears its first 2.0 s");
  }

  @Test
  void theProgramClassifiesTextsBesideOtherColumns() throws Exception {
    List<InputColumn> others =
        List.of(TableSample.category("text_words", "a", "b"), TableSample.number("stars", 3, 1));

    EncodedSample sample = EncodedSample.row(Encoder.MINILM.key(), others);
    sample.exportTo(folder, weights);

    assertAnswer(sample, ExampleRuns.javaAlone(folder, WITH_TOKENIZERS));
  }

  @Test
  void theProgramClassifiesHashedWordsBesideManyColumns() throws Exception {
    List<InputColumn> others =
        IntStream.rangeClosed(0, ColumnInputs.MAX_SEPARATE)
            .<InputColumn>mapToObj(i -> TableSample.category("column " + i, "a", "b"))
            .toList();

    assertExportAnswers(EncodedSample.row(Encoder.NONE, others));

    assertThat(Files.readString(folder.resolve("classify.py")))
        .as("emoji stay whole")
        .contains("😀");
  }

  @Test
  void theProgramMarksATextThatIsFarFromThePrototypes() throws Exception {
    EncodedSample plain =
        EncodedSample.row(Encoder.NONE, List.of(TableSample.number("stars", 3, 1)));
    FeatureSlice words = new FeatureSlice(3, HashedWords.SIZE);
    float[] own;
    try (Embedder embedder = plain.model().provenance().embedding().orElseThrow().open(weights)) {
      own = words.of(embedder.embed(List.of(plain.item()))[0]);
    }
    NoveltyDetector test =
        new NoveltyDetector(
            new ColumnRanges(new float[] {-1}, new float[] {1}, 0, null),
            new Prototypes(words, own, 1));
    EncodedSample sample =
        new EncodedSample(plain.model().with(test), plain.preparation(), plain.item(), List.of());

    assertExportAnswers(sample);
    assertThat(ExampleRuns.java(folder, "onnxruntime", "other", "words")).endsWith(" unfamiliar");
  }

  @Test
  void aDownloadIsUsableAlone() throws Exception {
    EncodedSample sample = EncodedSample.row(Encoder.MINILM.key(), List.of());
    Path stored = folder.resolve("stored.zip");
    Path download = folder.resolve("download.zip");
    TestModels.write(sample.model(), stored);

    try (OutputStream out = Files.newOutputStream(download)) {
      ModelWithEncoderExport.write(stored, sample.preparation(), weights, out);
    }

    ExampleRuns.unpack(download, folder);
    sample.writeTextsIntoPrograms(folder);
    assertAnswer(sample, ExampleRuns.javaAlone(folder, "\\.jar$"));
    assertThat(TestModels.readWithState(stored).provenance().embedding())
        .isEqualTo(sample.model().provenance().embedding());
  }

  @Test
  void aPhotoCanHaveANumberInTheExportAndTheDownload() throws Exception {
    NumberLabel weight =
        new NumberLabel(
            50,
            new NumberLabel.Levels(0, 100, 50, 20),
            new NumberLabel.Targets(0, 100, null, 50, 5));
    EncodedSample sample = EncodedSample.photo(Encoder.DINOV2_SMALL, folder, weight);
    Path stored = folder.resolve("stored.zip");
    TestModels.write(sample.model(), stored);

    sample.exportTo(folder, weights);
    String printed = ExampleRuns.java(folder, "onnxruntime", "photo.png");
    try (OutputStream out = Files.newOutputStream(folder.resolve("download.zip"))) {
      ModelWithEncoderExport.write(stored, sample.preparation(), weights, out);
    }
    Path download = Files.createDirectory(folder.resolve("download"));
    ExampleRuns.unpack(folder.resolve("download.zip"), download);

    assertThat(Double.parseDouble(printed.substring(0, printed.indexOf(' '))))
        .isCloseTo(weight.targets().valueOf(sample.probabilities(weights)[0]), within(0.1));
    assertThat(download.resolve("Classify.java"))
        .content()
        .contains("50.0 + 5.0 *")
        .doesNotContain("argMax");
    assertThat(download.resolve("README.md")).content().doesNotContain("probab", "classes");
  }

  private void assertExportAnswers(EncodedSample sample) throws Exception {
    sample.exportTo(folder, weights);
    assertAnswer(
        sample, ExampleRuns.java(folder, "onnxruntime", sample.arguments().toArray(String[]::new)));
  }

  private void assertAnswer(EncodedSample sample, String printed) throws Exception {
    ExampleRuns.assertAnswer(printed, sample.probabilities(weights), sample.model());
    assertThat(folder.resolve("README.md"))
        .content()
        .contains(Files.readString(folder.resolve("Classify.java")));
  }
}
