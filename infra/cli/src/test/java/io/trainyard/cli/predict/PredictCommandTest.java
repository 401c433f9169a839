package io.trainyard.cli.predict;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.contract.model.PredictionList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PredictCommandTest {
  private static final Pattern PICTURE = Pattern.compile("name=\"pictures\"; filename=\"(.*?)\"");
  private static final String MODEL_LINE =
      "Run r-0d5e8b17c2a94f63 (first try), final model, iteration 860 (epoch 20)";

  @TempDir Path folder;
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
  private int rows = 2;
  private String lastRows = "";
  private byte[] inputs =
      Json.bytes(
          new ModelInputs(
              "r",
              List.of("cat", "dog"),
              List.of(8, 8),
              PicturePreparation.of(PicturePreparation.Fit.PAD)));

  @BeforeEach
  void models() throws IOException {
    ModelView model = Json.read(Golden.answer(Route.MODEL).orElseThrow(), ModelView.class);
    cluster.on("/api/v1/models", ModelList.of(List.of(model)));
    cluster.on("/api/v1/models/" + model.runId(), this::answer);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1);
    String target = exchange.getRequestURI().toString().replaceFirst(".*/", "");
    asked.add(target);
    if (target.equals("inputs")) {
      send(exchange, inputs);
    } else if (target.equals("predict")) {
      asked.add(body);
      send(exchange, Golden.answer(Route.MODEL_PREDICT).orElseThrow());
    } else if ("text/csv".equals(exchange.getRequestHeaders().getFirst("Accept"))) {
      String summary = Json.text(list(List.of()));
      exchange.getResponseHeaders().set(PredictionList.HEADER, summary);
      send(exchange, table().getBytes(UTF_8));
    } else {
      send(exchange, Json.bytes(list(predictions(body))));
    }
  }

  private static void send(HttpExchange exchange, byte[] answer) throws IOException {
    exchange.sendResponseHeaders(200, answer.length);
    exchange.getResponseBody().write(answer);
    exchange.close();
  }

  private String table() {
    StringBuilder csv =
        new StringBuilder("fare,name,sex,age,survived,prediction,probability,unfamiliar,notes\r\n");
    for (int i = 1; i <= rows; i++) {
      csv.append("7.5,\"Doe, J. " + i + "\",male,22,0,1,0.75,no,\r\n");
    }
    return csv + lastRows;
  }

  /** A prediction for each picture; a file called text has an error. For tables, one row. */
  private static List<ItemPrediction> predictions(String body) {
    List<ItemPrediction> predictions = new ArrayList<>();
    PICTURE
        .matcher(body)
        .results()
        .forEach(file ->
            predictions.add(
                file.group(1).startsWith("text")
                    ? ItemPrediction.ofClass(file.group(1), List.of(), null, "It is no picture.")
                    : cat(file.group(1))));
    return predictions.isEmpty() ? List.of(cat("1")) : predictions;
  }

  private static ItemPrediction cat(String item) {
    if (item.startsWith("tagged")) {
      List<ClassProbability> all =
          List.of(new ClassProbability(1, "big", 0.5), new ClassProbability(0, "red", 0.25));
      PredictedTags tags = new PredictedTags(List.of("red", "big"), 0.125);
      return new ItemPrediction(item, all, null, null, null, null, null, null, tags, null);
    }
    Boolean unfamiliar = item.startsWith("sun") ? true : null;
    return new ItemPrediction(
        item,
        List.of(new ClassProbability(3, "cat", 0.75)),
        null,
        null,
        null,
        unfamiliar,
        null,
        null,
        null,
        null);
  }

  private static PredictionList list(List<ItemPrediction> predictions) {
    try {
      PredictionList golden =
          Json.read(Golden.answer(Route.MODEL_PREDICTIONS).orElseThrow(), PredictionList.class);
      return new PredictionList(
          predictions,
          List.of("Column age is missing."),
          golden.runId(),
          golden.runName(),
          golden.model(),
          golden.stage(),
          golden.blobId(),
          golden.epoch(),
          golden.iteration(),
          3 * Math.max(1, predictions.size()),
          true,
          List.of());
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private String file(String name, String content) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content).toString();
  }

  @Test
  void classifiesPicturesAndItemsInTheirOrder() throws IOException {
    String first = file("one.png", "1");
    String item = file("item.json", "[[1,2],[3,4]]");
    String last = file("two.png", "2");

    assertThat(cluster.run("predict", "production", first, last, item, last, "--top", "2"))
        .isZero();

    assertThat(asked)
        .containsExactly(
            "inputs",
            "predictions?top=2&invert=auto&fit=auto",
            "predict",
            "{\"item\":[[1,2],[3,4]]}",
            "predictions?top=2&invert=auto&fit=auto");
    assertThat(cluster.lines())
        .contains(
            MODEL_LINE, first + "  cat 75.00 %  3.0 ms", item + "  7 99.31 %, 1 0.52 %  3.4 ms")
        .contains("  Picture: inverted; cut out and placed as in training.");
  }

  @Test
  void aModelOfATableRefusesAFolder() throws IOException {
    file("notes/a.txt", "Fine.");
    inputs = Golden.answer(Route.MODEL_INPUTS).orElseThrow();

    assertThat(cluster.run("predict", "production", folder + "/notes")).isEqualTo(2);

    assertThat(cluster.err()).contains("give a table, not a folder");
  }

  private void useModelOfOneText() {
    TextColumn review = new TextColumn("review", "Fine.", true, 256, 40);
    TablePreparation table =
        new TablePreparation(
            List.of(),
            List.of("review", "stars"),
            true,
            "stars",
            ",",
            List.of(review),
            null,
            null,
            null);
    inputs = Json.bytes(new ModelInputs("r", List.of("1", "5"), List.of(1), table));
  }

  @Test
  void textOfTheCommandLineIsSentAsARowAndShownOnOneLine() {
    useModelOfOneText();

    assertThat(cluster.run("predict", "last", "--text", "Too\nlate\u001B")).isZero();

    assertThat(asked).contains("{\"row\":{\"review\":\"Too\\nlate\\u001B\"}}");
    assertThat(cluster.lines()).anyMatch(line -> line.startsWith("\"Too late?\"  7 99.31 %"));
  }

  @Test
  void textNeedsAModelOfTexts() {
    assertThat(cluster.run("predict", "last", "--text", "Too late")).isEqualTo(2);

    assertThat(asked).containsExactly("inputs");
  }

  @Test
  void txtFilesAreTextsForAModelOfOneTextUnlessTheyAreTables() throws IOException {
    useModelOfOneText();
    String one = file("mails/a/one.txt", "Well, it came\ntoo late");
    String table = file("new.txt", "id,review\n1,Fine\n");

    assertThat(cluster.run("predict", "last", folder.resolve("mails").toString(), table)).isZero();

    assertThat(cluster.lines())
        .contains(one + "  cat 75.00 %  3.0 ms")
        .anyMatch(line -> line.contains("PREDICTION"));
  }

  @Test
  void picturesOfAFolderAreSavedAsCsv() throws IOException {
    String one = file("photos/a/one.png", "1");
    String text = file("photos/text.jpg", "hello");
    file("photos/notes.txt", "no picture");
    Path answers = folder.resolve("answers.csv");

    assertThat(
            cluster.run(
                "predict", "last", folder.resolve("photos").toString(), "-o", answers.toString()))
        .isEqualTo(1);

    assertThat(Files.readAllLines(answers))
        .containsExactly(
            "file,prediction,probability,unfamiliar", one + ",cat,0.75,", text + ",,,");
    assertThat(cluster.err()).contains(text + ": It is no picture.");
    assertThat(cluster.out()).contains("1 of 2 files was answered.");
    assertThat(cluster.run("predict", "last", one, "-o", answers.toString())).isEqualTo(2);
    assertThat(cluster.err()).contains("add --force");
  }

  @Test
  void filesWithTheSameFaultAreOneLine() throws IOException {
    List<String> command = new ArrayList<>(List.of("predict", "last", file("one.png", "1")));
    for (int i = 0; i < 5; i++) {
      command.add(file("text" + i + ".png", "hello"));
    }

    assertThat(cluster.run(command.toArray(String[]::new))).isEqualTo(1);
    assertThat(cluster.err().lines())
        .containsExactly("5 files, such as " + command.get(3) + ": It is no picture.");

    command.addAll(List.of("-o", folder.resolve("answers.csv").toString()));
    assertThat(cluster.run(command.toArray(String[]::new))).isEqualTo(1);
    assertThat(cluster.out()).contains("1 of 6 files was answered.");
  }

  @Test
  void printsAJsonLinePerFile() throws IOException {
    String one = file("one.png", "1");

    assertThat(cluster.run("predict", "last", one, file("text.png", "x"), "--json")).isEqualTo(1);
    assertThat(cluster.run("predict", "last", folder.resolve("none.png").toString())).isEqualTo(2);

    assertThat(cluster.lines()).hasSize(1);
    assertThat(cluster.out())
        .startsWith("{\"file\":\"" + one + "\",\"prediction\":{\"runId\":")
        .contains("\"stage\":\"FINAL\"", "\"label\":\"cat\"", "\"milliseconds\":3.0");
    assertThat(cluster.err()).contains("none.png\" does not exist or cannot be read.");
  }

  @Test
  void tableIsShownWithTheColumnsThatIdentifyItsRows() throws IOException {
    inputs = Golden.answer(Route.MODEL_INPUTS).orElseThrow();
    rows = 891;

    assertThat(cluster.run("predict", "last", file("new.csv", "name,sex\nDoe,male\n"))).isZero();

    assertThat(cluster.lines().subList(0, 3))
        .containsExactly(
            MODEL_LINE,
            "ROW  fare  name        sex   survived  PREDICTION  PROBABILITY",
            "  1  7.5   Doe, J. 1   male  0         1               75.00 %");
    assertThat(cluster.lines())
        .hasSize(19)
        .endsWith(
            "... and 876 more rows. `-o answers.csv` saves all of them.", "Column age is missing.");
  }

  @Test
  void tableIsSavedWithAllItsRows() throws IOException {
    Path answers = folder.resolve("answers.csv");
    String table = file("new.csv", "name,sex\nDoe,male\n");

    assertThat(cluster.run("predict", "last", table, "-o", answers.toString())).isZero();

    assertThat(Files.readString(answers)).isEqualTo(table());
    assertThat(cluster.out()).contains("Column age is missing.", "The predictions are in");
    assertThat(cluster.run("predict", "last", table, table, "-o", "both.csv")).isEqualTo(2);
  }

  @Test
  void anUnfamiliarPictureIsMarkedInEveryForm() throws IOException {
    String sun = file("sun.png", "1");
    Path answers = folder.resolve("answers.csv");

    assertThat(cluster.run("predict", "last", sun)).isZero();
    assertThat(cluster.out()).contains("cat 75.00 %", "Unlike the training data");
    assertThat(cluster.run("predict", "last", sun, "--json")).isZero();
    assertThat(cluster.out()).contains("\"unfamiliar\":true");
    assertThat(cluster.run("predict", "last", sun, "-o", answers.toString())).isZero();
    assertThat(Files.readAllLines(answers)).endsWith(sun + ",cat,0.75,yes");
  }

  @Test
  void strictModeFailsIfARowIsRefused() throws IOException {
    String table = file("new.csv", "name,sex\nDoe,male\n");
    assertThat(cluster.run("predict", "last", table, "--strict")).isZero();
    lastRows = "9000,Roe,male,22,0,1,0.99,yes,Too dear.\r\n,Poe,male,22,0,,,,Refused.\r\n";

    assertThat(cluster.run("predict", "last", table, "--strict")).isEqualTo(1);

    assertThat(cluster.lines()).contains("Row 3: Too dear.", "Row 4: Refused.");
    assertThat(asked).contains("predictions?remarks=true&strict=true");
    assertThat(cluster.run("predict", "last", table, "--strict", "-o", folder + "/a.csv"))
        .isEqualTo(1);
  }

  @Test
  void rowsOfATableAreJsonLines() throws IOException {
    String table = file("new.csv", "name,sex\nDoe,male\n");

    assertThat(cluster.run("predict", "last", table, "--json", "--top", "1")).isZero();

    assertThat(asked).containsExactly("inputs", "predictions?top=1");
    assertThat(cluster.lines()).hasSize(1);
    assertThat(cluster.out()).contains("\"row\":1", "\"label\":\"cat\"");
    assertThat(cluster.err()).contains("Column age is missing.");
  }

  @Test
  void jsonFileCanHoldTheCellsOfARow() throws IOException {
    assertThat(cluster.run("predict", "last", file("row.json", "{\"sex\":\"male\",\"age\":null}")))
        .isZero();
    assertThat(cluster.run("predict", "last", file("wrong.json", "{\"row\":5}"))).isEqualTo(1);

    assertThat(asked).contains("{\"row\":{\"sex\":\"male\",\"age\":null}}");
    assertThat(cluster.err()).contains("wrong.json: row must be an object");
  }

  @Test
  void printsAndSavesAllGivenTags() throws IOException {
    String picture = file("tagged.png", "1");
    Path saved = folder.resolve("answers.csv");

    assertThat(cluster.run("predict", "production", picture, "--top", "1")).isZero();
    assertThat(cluster.lines()).contains(picture + "  red|big  (big 50.00 %, red 25.00 %)  3.0 ms");

    assertThat(cluster.run("predict", "production", picture, "-o", saved.toString())).isZero();
    assertThat(Files.readAllLines(saved))
        .containsExactly(
            "file,probability_red,probability_big,prediction,probability,unfamiliar",
            picture + ",0.25,0.5,red|big,0.125,");
  }
}
