package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fine-tunes the published MiniLM through the command line. */
@Tag("long")
class FineTuningIT {
  private static final List<String> WORDS =
      List.of(
          "apple house river chair cloud bread stone horse glass paper train music".split(" ", -1));
  private final TestCluster cluster = TestCluster.shared();
  @TempDir Path folder;

  @BeforeEach
  void fetchWeights() {
    RealWeights.assume(cluster, Encoder.MINILM);
  }

  @Test
  void aBetterModelAnswersWithItsAdaptersAlsoInOnnx() throws IOException {
    String printed = fineTune(wordOrder(400), "--name", "word-order");
    String text = "river bread blue red apple";
    JsonNode answer = cluster.succeed("predict", "word-order", "--text", text, "--json").lastJson();
    cluster.succeed("model", "export", "word-order", "-o", folder.resolve("onnx.zip").toString());

    assertThat(printed).contains("Fine-tuning has helped", "plus adapters");
    assertThat(answer.findValue("label").asText()).isEqualTo("blue");
    String program = "$0 -m zipfile -e onnx.zip . && $0 classify.py \"$1\"";
    ShellCommand.Result exported =
        ShellCommand.run(
            folder,
            Map.of(),
            List.of(
                "sh",
                "-c",
                program,
                RealWeights.python("pytorch-benchmark", "infra/benchmarks"),
                text));
    assertThat(exported.out()).as(exported.err()).startsWith("blue ");
    assertThat(Double.parseDouble(exported.out().split(" ", -1)[1]))
        .isCloseTo(answer.findValue("probability").asDouble(), within(1e-4));
  }

  @Test
  void withoutAGainTheModelIsThatOfTheDefaultRunAndCutTextsAreCounted() throws IOException {
    Path table = Path.of(wordOrder(100));
    String longText = "red blue" + " apple".repeat(300) + ",red\n";
    Files.writeString(table, longText + "river " + longText, StandardOpenOption.APPEND);
    JsonNode frozen =
        cluster
            .succeed(
                "train",
                table.toString(),
                "--label",
                "first",
                "--column",
                "text=text",
                "--encoder",
                "minilm",
                "--name",
                "order-frozen",
                "--json")
            .lastJson();
    String printed =
        cluster
            .succeed(
                "clone",
                "order-frozen",
                "--set",
                "fine-tune=true",
                "--set",
                "epochs=1",
                "--set",
                "learning-rate=0.000001",
                "--set",
                "name=no-gain")
            .out();

    assertThat(printed)
        .contains("this is the model with the frozen encoder", frozen.findValue("modelId").asText())
        .contains("cut 2 of 102 texts to their first 256 tokens");
    assertThat(cluster.trainyard("continue", "no-gain", "--epochs", "1").err())
        .contains("kept the frozen encoder");
  }

  @ParameterizedTest
  @CsvSource({"number, 1.5, 7.5", "tags, warm|bright, cold"})
  @Tag("release")
  void numbersAndTagsAreLearnedBesideAnotherColumn(String kind, String red, String blue)
      throws IOException {
    List<String> rows = new ArrayList<>(Files.readAllLines(Path.of(wordOrder(400))));
    for (int row = 0; row < rows.size(); row++) {
      String labelled = rows.get(row).replace(",red", "," + red).replace(",blue", "," + blue);
      rows.set(row, labelled + "," + (row == 0 ? "size" : row % 7));
    }
    Path table = Files.write(folder.resolve(kind + ".csv"), rows);

    assertThat(fineTune(table.toString(), "--predict", kind)).contains("Fine-tuning has helped");
  }

  private String fineTune(String table, String... options) {
    List<String> command = new ArrayList<>(List.of("train", table, "--fine-tune", "--epochs", "2"));
    command.addAll(List.of("--label", "first", "--column", "text=text"));
    command.addAll(List.of("--encoder", "minilm", "--learning-rate", "0.003"));
    command.addAll(List.of(options));
    return cluster.succeed(command.toArray(String[]::new)).out();
  }

  /** Hashed words have no order, and the frozen encoder hardly notices it. */
  private String wordOrder(int items) throws IOException {
    Random random = new Random(1);
    List<String> rows = new ArrayList<>(List.of("text,first"));
    for (int row = 0; row < items; row++) {
      List<String> words =
          new ArrayList<>(random.ints(3, 0, WORDS.size()).mapToObj(WORDS::get).toList());
      words.addAll(List.of("red", "blue"));
      Collections.shuffle(words, random);
      rows.add(
          String.join(" ", words)
              + (words.indexOf("red") < words.indexOf("blue") ? ",red" : ",blue"));
    }
    return Files.write(folder.resolve("order-" + items + ".csv"), rows).toString();
  }
}
