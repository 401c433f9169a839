package io.trainyard.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.RealWeights;
import io.trainyard.acceptance.TestCluster;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a first drop while it starts, through better data, to the sentence on whether it helped. */
@Tag("long")
class LoopIT {
  private static final String LIB = "trainyard.lib";

  @TempDir Path folder;

  private final ToyPhotos photos = new ToyPhotos();

  @Test
  void twoCorrectedLabelsAndTenMorePhotos()
      throws IOException, InterruptedException, TimeoutException {
    for (int i = 0; i < 15; i++) {
      // The first photo of each folder belongs into the other.
      photos.write(folder.resolve("toys/ball/" + i + ".png"), /* round= */ i != 0);
      photos.write(folder.resolve("toys/brick/" + i + ".png"), /* round= */ i == 0);
    }
    for (int i = 0; i < 10; i++) {
      photos.write(
          folder.resolve((i < 8 ? "more/ball/" : "more/") + i + ".png"), /* round= */ i < 8);
    }
    try (TestCluster cluster = TestCluster.unstartedEmbedded(folder, Map.of())) {
      RealWeights.cacheIn(cluster.home(), Encoder.DINOV2_SMALL);
      // The window starts the programs of the build, among which it does not run here.
      System.setProperty(LIB, Path.of("target/trainyard/lib").toAbsolutePath().toString());
      try (ControlCenterRobot window = ControlCenterRobot.open(cluster.home())) {
        train(window);
        correct(window);
        add(window);
        window.click("#train-again");

        window.awaitTexts(List.of("toys-pretrained-2", "Succeeded"));
        window.awaitVerdict();
        window.awaitTexts(List.of("on new items"));
        assertThat(cluster.succeed("dataset", "versions", "toys").out())
            .contains("2 corrected", "10 added");
      } finally {
        System.clearProperty(LIB);
      }
      // The closed window has only asked the embedded mode to stop.
      cluster.succeed("down");
    }
  }

  private void train(ControlCenterRobot window) {
    window.drop(".top-bar", folder.resolve("toys"));
    window.awaitTexts(List.of("Your model: "));
    window.click("#train");
    window.awaitVerdict();
  }

  private void correct(ControlCenterRobot window) {
    window.click("#result-mistakes");
    window.awaitTexts(List.of("ball/0.png", "brick/0.png"));
    window.click(".item-grid .accept");
    window.awaitTexts(List.of("1 label corrected"));
    window.click(".items-all");
    window.press(KeyCode.ENTER);
    window.awaitTexts(List.of("Now ball", "Now brick", "2 labels corrected"));
  }

  private void add(ControlCenterRobot window) {
    window.drop(".verdict-card", folder.resolve("more"));
    window.awaitTexts(List.of("8 items added", "2 items need a label"));
    window.press(KeyCode.ENTER);
    window.press(KeyCode.ENTER);
    window.awaitTexts(List.of("10 items added", "Added as brick"));
  }
}
