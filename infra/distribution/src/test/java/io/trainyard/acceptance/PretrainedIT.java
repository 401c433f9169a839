package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.ShellCommand.Result;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.nio.file.Path;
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
    Path shapes = drawn.folder(folder.resolve("shapes"));

    String first = succeed("train", shapes.toString(), "--name", "shapes-first").out();
    Result second = succeed("train", shapes.toString(), "--epochs", "1", "--json");

    assertThat(first)
        .contains(
            "Trainyard chose the pretrained encoder dinov2-small",
            "Encoding 40 items takes about",
            "MLP+dinov2-small on shapes");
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
    assertThat(second.path("encoder").asText()).isEqualTo("minilm");
    assertThat(second.path("testAccuracy").asDouble()).isGreaterThan(0.8);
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
