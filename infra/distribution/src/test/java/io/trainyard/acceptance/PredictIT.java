package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.ShellCommand.Result;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trains on a table with words and gaps, and asks the model about other rows. */
class PredictIT {
  private final TestCluster cluster = TestCluster.shared();

  @TempDir Path folder;

  @Test
  void modelOfATableAnswersForNewRows() throws IOException {
    StringBuilder table = new StringBuilder("name,colour,weight,fruit\n");
    for (int i = 0; i < 300; i++) {
      boolean lemon = i % 2 == 0;
      String weight = i % 7 == 0 ? "" : (lemon ? 60 : 150) + i % 20 + ".5";
      String line = "n%d,%s,%s,%s\n".formatted(i, lemon ? "yellow" : "red", weight, fruit(lemon));
      table.append(line);
    }
    Path training = Files.writeString(folder.resolve("fruits.csv"), table);
    Path answers = folder.resolve("answers.csv");
    Path german =
        Files.writeString(folder.resolve("new.csv"), "Weight;Colour\n61,5;yellow\n;red\n");
    assertSuccess(cluster.trainyard("dataset", "add", training.toString(), "--label", "fruit"));
    assertSuccess(
        cluster.trainyard("train", "mlp", "--dataset", "fruits", "--name", "fruit-model"));

    Result saved =
        cluster.trainyard("predict", "fruit-model", training.toString(), "-o", answers.toString());
    Result shown = cluster.trainyard("predict", "fruit-model", german.toString());
    JsonNode asked =
        TestCluster.json(
            cluster.post(
                "/api/v1/models/fruit-model/predict",
                Map.of("row", Map.of("colour", "red", "weight", 161))));

    assertSuccess(saved);
    assertThat(saved.out()).contains("300 of 300 predictions agree with the column fruit.");
    List<String> lines = Files.readAllLines(answers);
    assertThat(lines).hasSize(301);
    assertThat(lines.get(0))
        .isEqualTo(
            "name,colour,weight,fruit,prediction,probability,unfamiliar,notes,probability_apple,probability_lemon");
    assertThat(lines.get(2)).startsWith("n1,red,151.5,apple,apple,");
    assertThat(shown.out()).containsPattern("1 +61,5 +yellow +lemon").containsPattern("red +apple");
    assertThat(asked.at("/classes/0/label").asText()).isEqualTo("apple");
    assertThat(asked.at("/unfamiliar").asBoolean(true)).isFalse();
    assertSafeguards(german);
  }

  /** Three rows in four have an empty cell as their cost. */
  @Test
  void theVerdictOnSumsKnowsOfRowsWithoutAnAmount() throws IOException {
    StringBuilder table = new StringBuilder("age,power,cost\n");
    for (int i = 0; i < 400; i++) {
      String cost = i % 4 > 0 ? "" : "$" + (i % 40 == 0 ? 8000 : 1000) + "." + i % 97;
      table.append("%d,%d,%s\n".formatted(20 + i * 7 % 53, 50 + i * 11 % 149, cost));
    }
    String file = Files.writeString(folder.resolve("blank-costs.csv"), table).toString();
    assertSuccess(
        cluster.trainyard("dataset", "add", file, "--label", "cost", "--name", "blank-costs"));
    assertSuccess(
        cluster.trainyard(
            "dataset",
            "add",
            file,
            "--label",
            "cost",
            "--name",
            "zero-costs",
            "--gaps",
            "cost=zero"));

    assertThat(verdictOn("blank-costs"))
        .contains("300 of 400 rows have no amount", "times too high")
        .doesNotContain("can be added up");
    assertThat(verdictOn("zero-costs"))
        .contains("so they can be added up")
        .doesNotContain("no amount");
  }

  private String verdictOn(String dataset) {
    return cluster
        .succeed(
            "train",
            "mlp",
            "--dataset",
            dataset,
            "--answer",
            "expected",
            "--folds",
            "3",
            "--epochs",
            "3")
        .out()
        .replaceAll("\\s+", " ");
  }

  private void assertSafeguards(Path withGap) throws IOException {
    Path heavy =
        Files.writeString(folder.resolve("heavy.csv"), "weight,colour\n5000,red\n1e39,red\n");
    Result marked = cluster.trainyard("predict", "fruit-model", heavy.toString());
    Result strict = cluster.trainyard("predict", "fruit-model", withGap.toString(), "--strict");

    assertSuccess(marked);
    assertThat(marked.out())
        .contains("Row 1: Unlike the training data: weight 5000; trained on", "\"1e39\"");
    assertThat(strict.exitCode()).isEqualTo(1);
    assertThat(strict.out()).contains("Row 2: Refused in strict mode: Column weight has no value");
  }

  @Test
  @Tag("long")
  void aNumberIsLearnedPredictedSearchedAndExported() throws IOException {
    StringBuilder table = new StringBuilder("area,garden,price\n");
    for (int i = 0; i < 300; i++) {
      int area = 30 + i * 37 % 171;
      table.append(
          "%d,%s,%d\n"
              .formatted(
                  area,
                  i % 3 == 0 ? "yes" : "no",
                  2000 * area + (i % 3 == 0 ? 40_000 : 0) + i * 53 % 9000));
    }
    String homes = Files.writeString(folder.resolve("homes.csv"), table).toString();
    String rows =
        Files.writeString(folder.resolve("rows.csv"), "area,garden\n100,no\n1e39,no\n").toString();
    Path answers = folder.resolve("prices.csv");

    assertThat(cluster.trainyard("dataset", "add", homes).err()).contains("garden, price");
    Result trained =
        succeeds(
            "train",
            homes,
            "--label",
            "price",
            "--predict",
            "number",
            "--epochs",
            "32",
            "--name",
            "homes-model");
    succeeds("predict", "homes-model", rows, "-o", answers.toString());

    assertThat(trained.out()).contains("median").doesNotContainIgnoringCase("accuracy");
    List<String> lines = Files.readAllLines(answers);
    assertThat(lines.get(0)).startsWith("area,garden,prediction,low,high");
    List<Double> numbers =
        Stream.of(lines.get(1).split(",", -1)).skip(2).limit(3).map(Double::valueOf).toList();
    assertThat(numbers.get(0))
        .isBetween(170_000.0, 240_000.0)
        .isBetween(numbers.get(1), numbers.get(2));
    assertThat(lines.get(2)).matches("1e39,no,\\d.*");
    assertThat(
            cluster
                .trainyard("train", "mlp", "--dataset", "homes", "--class-weights", "balanced")
                .err())
        .contains("needs classes");
    assertSearchKeepsTheLowestError();
    assertExportsKeepTheNumber(rows, lines);
  }

  private void assertSearchKeepsTheLowestError() {
    succeeds(
        "search",
        "mlp",
        "--dataset",
        "homes",
        "--set",
        "learning-rate=0.00001,0.003",
        "--method",
        "grid",
        "--epochs",
        "5",
        "--name",
        "homes-search");
    JsonNode search = succeeds("search", "show", "homes-search", "--json").json();

    assertThat(search.path("predict").asText()).isEqualToIgnoringCase("number");
    assertThat(search.path("bestError").asDouble())
        .isEqualTo(search.at("/trials/1/validationError").asDouble())
        .isLessThan(search.at("/trials/0/validationError").asDouble());
  }

  private void assertExportsKeepTheNumber(String rows, List<String> answered) throws IOException {
    String bundle = folder.resolve("run.zip").toString();
    Path onnx = folder.resolve("onnx.zip");
    Path again = folder.resolve("again.csv");

    succeeds("model", "export", "homes-model", "-o", onnx.toString());
    succeeds("export", "homes-model", "--with-datasets", "-o", bundle);
    succeeds("import", bundle);
    succeeds("predict", "homes-model", rows, "-o", again.toString());

    assertThat(Files.readAllLines(again)).isEqualTo(answered);
    try (FileSystem zip = FileSystems.newFileSystem(onnx)) {
      assertThat(zip.getPath("model.onnx")).isNotEmptyFile();
      assertThat(Files.readString(zip.getPath("README.md"))).contains("| output | `low` |");
    }
  }

  private Result succeeds(String... command) {
    Result result = cluster.trainyard(command);
    assertSuccess(result);
    return result;
  }

  private static String fruit(boolean lemon) {
    return lemon ? "lemon" : "apple";
  }

  private static void assertSuccess(Result result) {
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
  }
}
