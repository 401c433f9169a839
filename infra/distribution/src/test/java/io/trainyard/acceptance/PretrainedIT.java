package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.ShellCommand.Result;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.ItemRequest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One command trains from a user's photos or sentences, with the published weights. */
@Tag("long")
class PretrainedIT {
  private final TestCluster cluster = TestCluster.shared();
  private final DrawnShapes drawn = new DrawnShapes();

  @TempDir Path folder;

  @Test
  void aFolderOfPicturesIsLearnedAndEncodedOnlyOnce() throws IOException {
    RealWeights.assume(cluster, Encoder.DINOV2_SMALL);
    Path shapes = drawn.folder(folder.resolve("shapes"), 24);

    String first = succeed("train", shapes.toString(), "--name", "shapes-first").out();
    Result second = succeed("train", shapes.toString(), "--epochs", "1", "--json");

    assertThat(first)
        .contains(
            "Trainyard chose the pretrained encoder dinov2-small",
            "Encoding 24 items takes about",
            "dinov2-small on shapes");
    assertThat(succeed("show", "shapes-first").out())
        .contains("Trainyard chose the pretrained encoder");
    assertThat(predicted("shapes-first", drawn.draw(folder.resolve("a.png"), true).toString()))
        .isEqualTo("disc");
    assertThat(predicted("shapes-first", drawn.draw(folder.resolve("b.png"), false).toString()))
        .isEqualTo("square");
    assertThat(second.out())
        .contains("\"status\":\"present\"")
        .doesNotContain("\"step\":\"encoding\"");
    assertThat(second.lastJson().path("encoder").asText()).isEqualTo("dinov2-small");
  }

  @Test
  void aTableOfSentencesIsLearnedAlsoForWordsThatItLacks() throws IOException {
    RealWeights.assume(cluster, Encoder.MINILM);
    String table = TinyDataset.TEXTS.content().write(folder).toString();

    JsonNode first = succeed("train", table, "--label", "mood", "--json").lastJson();
    JsonNode second = succeed("train", "--dataset", "reviews", "--json").lastJson();

    String run = first.required("runId").asText();
    assertThat(first.path("encoder").asText()).isEqualTo("minilm");
    assertThat(predicted(run, "--text=I think that the trip was fantastic")).isEqualTo("happy");
    assertThat(predicted(run, "--text=I think that the trip was horrible")).isEqualTo("angry");
    assertThat(decidingWord(run, "I think that the trip was horrible")).isEqualTo("horrible");
    assertThat(second.path("encoder").asText()).isEqualTo("minilm");
    assertThat(second.path("testAccuracy").asDouble()).isGreaterThan(0.8);
  }

  @Test
  void theHeatMapOfAnEncoderFindsAPatchInACorner() throws IOException {
    RealWeights.assume(cluster, Encoder.RESNET18);
    Path patches = folder.resolve("patches");
    for (int i = 0; i < 48; i++) {
      Path ofClass = Files.createDirectories(patches.resolve(i % 2 == 0 ? "plain" : "marked"));
      drawn.drawWithPatch(ofClass.resolve(i + ".png"), i % 2 == 0 ? -1 : i / 2 % 4);
    }
    JsonNode run =
        succeed(
                "train",
                patches.toString(),
                "--encoder=resnet18",
                "--folds=1",
                "--name=patches",
                "--json")
            .lastJson();
    assertThat(run.path("testAccuracy").asDouble()).isGreaterThan(0.7);

    for (int corner = 0; corner < 4; corner++) {
      Path file = drawn.drawWithPatch(folder.resolve("new.png"), corner);
      // The first step covers the whole picture once.
      HttpRequest.Builder request =
          cluster
              .request(Route.MODEL_EXPLANATION.with("patches") + "?label=marked&fit=whole&step=1")
              .header("Content-Type", "image/png")
              .POST(HttpRequest.BodyPublishers.ofFile(file));
      Explanation answer =
          Json.read(Json.bytes(TestCluster.json(cluster.send(request))), Explanation.class);
      List<Double> cells =
          Objects.requireNonNull(answer.picture()).effects().stream()
              .flatMap(List::stream)
              .toList();
      int peak = cells.indexOf(Collections.max(cells));

      assertThat(answer.flat()).as("corner %d is flat", corner).isFalse();
      assertThat(List.of(peak / 16 / 4, peak % 16 / 4))
          .as("the row and column of the peak for corner %d", corner)
          .containsExactly(corner / 2 * 3, corner % 2 * 3);
    }
  }

  private String decidingWord(String run, String review) {
    JsonNode answer =
        TestCluster.json(
            cluster.post(Route.MODEL_EXPLANATION.with(run), ItemRequest.ofValues(List.of(review))));
    return answer.findParents("effect").stream()
        .max(Comparator.comparingDouble(word -> word.path("effect").asDouble()))
        .orElseThrow()
        .path("text")
        .asText();
  }

  private Result succeed(String... arguments) {
    Result result = cluster.trainyard(arguments);
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    return result;
  }

  private String predicted(String run, String item) {
    return succeed("predict", run, item, "--json").lastJson().findValue("label").asText();
  }
}
