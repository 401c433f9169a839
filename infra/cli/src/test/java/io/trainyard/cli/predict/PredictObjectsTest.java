package io.trainyard.cli.predict;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.run.ModelType;
import java.io.File;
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

class PredictObjectsTest {
  private static final Pattern PICTURE = Pattern.compile("name=\"pictures\"; filename=\"(.*?)\"");
  private static final List<ObjectBox> BOXES =
      List.of(
          new ObjectBox("shark", 0.75, 0.1, 2, 30.3, 12, null),
          new ObjectBox("fish", 0.5, 1, 2, 3, 4, null),
          new ObjectBox("fish", 0.25, 5, 6, 7, 8, null));

  @TempDir Path folder;
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> queries = Collections.synchronizedList(new ArrayList<>());

  @BeforeEach
  void serveADetector() throws IOException {
    ModelView model = Json.read(Golden.answer(Route.MODEL).orElseThrow(), ModelView.class);
    PicturePreparation boxes =
        new PicturePreparation(
            PicturePreparation.Fit.PAD, null, null, null, null, null, new BoxLabel("CSV"));
    String path = "/api/v1/models/" + model.runId();
    cluster.on("/api/v1/models", ModelList.of(List.of(model)));
    cluster.on(
        path + "/inputs",
        new ModelInputs("r", List.of("fish", "ray", "shark"), List.of(28, 28, 3), boxes));
    cluster.on(path + "/predictions", this::answer);
    for (String name : List.of("a/broken.png", "a/empty.png", "b/reef.png", "annotations.csv")) {
      write(name);
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void savesARowForEachBoxAndIgnoresTheAnnotations() throws IOException {
    assertThat(predict("-o", folder + "/answers.csv")).isEqualTo(1);

    assertThat(
            Files.readString(folder.resolve("answers.csv"))
                .replace(folder + File.separator, "")
                .replace('\\', '/')
                .lines())
        .containsExactly(
            "file,prediction,probability,xmin,ymin,xmax,ymax",
            "a/broken.png,,,,,,",
            "a/empty.png,,,,,,",
            "b/reef.png,shark,0.75,0.1,2.0,30.3,12.0",
            "b/reef.png,fish,0.5,1.0,2.0,3.0,4.0",
            "b/reef.png,fish,0.25,5.0,6.0,7.0,8.0");
    assertThat(cluster.err()).contains("broken.png: It is no picture.");
  }

  @Test
  void savesADatasetInCocoFormat() throws IOException {
    predict("-o", folder + "/answers.coco.json");

    JsonNode coco = Json.tree(Files.readAllBytes(folder.resolve("answers.coco.json")));
    assertThat(coco.get("categories").findValuesAsText("name"))
        .containsExactly("fish", "ray", "shark");
    assertThat(coco.get("images"))
        .map(JsonNode::toString)
        .containsExactly(
            "{\"file_name\":\"a/empty.png\",\"height\":30,\"id\":1,\"width\":40}",
            "{\"file_name\":\"b/reef.png\",\"height\":30,\"id\":2,\"width\":40}");
    assertThat(coco.get("annotations").findValuesAsText("id")).containsExactly("1", "2", "3");
    assertThat(coco.get("annotations").get(0))
        .hasToString(
            "{\"area\":302.0,\"bbox\":[0.1,2.0,30.2,10.0],\"category_id\":3,\"id\":1,\"image_id\":2,\"iscrowd\":0,\"score\":0.75,\"segmentation\":[]}");
  }

  @Test
  void printsCountsAndTotalsOfSmallRequests() throws IOException {
    for (int i = 0; i < ItemClassifier.PICTURES_PER_DETECTION; i++) {
      write("c/" + i + ".png");
    }

    predict("--threshold", "0.2");

    assertThat(queries).hasSize(2).allMatch(query -> query.contains("threshold=0.2"));
    assertThat(cluster.out())
        .contains(
            "empty.png  no objects",
            "reef.png  2 fish, 1 shark",
            "Found in 10 pictures, at a threshold of 0.2: 18 fish, 9 shark.");
  }

  @Test
  void refusesATable() {
    assertThat(cluster.run("predict", "production", folder + "/annotations.csv")).isEqualTo(2);

    assertThat(cluster.err()).contains("give pictures");
  }

  private int predict(String option, String value) {
    return cluster.run("predict", "production", folder.toString(), option, value);
  }

  private void write(String name) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), "file,label\n");
  }

  private void answer(HttpExchange exchange) throws IOException {
    queries.add(exchange.getRequestURI().getQuery());
    String body = new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1);
    List<ItemPrediction> items =
        PICTURE.matcher(body).results().map(file -> prediction(file.group(1))).toList();
    CommandTestCluster.json(
        exchange,
        200,
        new PredictionList(
            items,
            List.of(),
            "r",
            null,
            ModelType.MLP,
            Prediction.Stage.FINAL,
            "b",
            1,
            1,
            1,
            true,
            List.of()));
  }

  private static ItemPrediction prediction(String file) {
    if (file.startsWith("broken")) {
      return ItemPrediction.ofClass(file, List.of(), null, "It is no picture.");
    }
    PredictedObjects objects =
        new PredictedObjects(file.startsWith("empty") ? List.of() : BOXES, 0.2, 0.4);
    return new ItemPrediction(
        file,
        List.of(),
        new PictureUse(40, 30, false, false, null, null),
        null,
        null,
        null,
        null,
        null,
        null,
        objects);
  }
}
