package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.ShellCommand.Result;
import io.trainyard.contract.encoder.Encoder;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One command trains from a user's photos or sentences, with the published weights. */
@Tag("long")
class PretrainedIT {
  private final TestCluster cluster = TestCluster.shared();
  private final Random random = new Random(11);

  @TempDir Path folder;

  @Test
  void aFolderOfPicturesIsLearnedAndEncodedOnlyOnce() throws IOException {
    RealWeights.assume(cluster, Encoder.DINOV2_SMALL);
    Path shapes = folder.resolve("shapes");
    for (int i = 0; i < 40; i++) {
      boolean round = i % 2 == 0;
      draw(
          Files.createDirectories(shapes.resolve(round ? "disc" : "square")).resolve(i + ".png"),
          round);
    }

    String first = succeed("train", shapes.toString(), "--name", "shapes-first").out();
    Result second = succeed("train", shapes.toString(), "--json");

    assertThat(first)
        .contains(
            "Chose the pretrained encoder dinov2-small",
            "Encoding 40 items takes about",
            "MLP+dinov2-small on shapes");
    assertThat(succeed("show", "shapes-first").out()).contains("Chose the pretrained encoder");
    assertThat(predicted("shapes-first", draw(folder.resolve("a.png"), true).toString()))
        .isEqualTo("disc");
    assertThat(predicted("shapes-first", draw(folder.resolve("b.png"), false).toString()))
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

  /** A shape of any colour and size, anywhere on a picture that is not square. */
  private Path draw(Path file, boolean round) throws IOException {
    BufferedImage image = new BufferedImage(240, 180, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setColor(Color.getHSBColor(random.nextFloat(), 0.2f, 0.95f));
    pen.fillRect(0, 0, 240, 180);
    pen.setColor(Color.getHSBColor(random.nextFloat(), 0.9f, 0.6f));
    int size = 70 + random.nextInt(50);
    int corner = round ? size : 0;
    pen.fillRoundRect(
        10 + random.nextInt(100), 10 + random.nextInt(40), size, size, corner, corner);
    pen.dispose();
    ImageIO.write(image, "png", file.toFile());
    return file;
  }
}
