package io.trainyard.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.RealWeights;
import io.trainyard.acceptance.TestCluster;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the user's files to an answer for a new item, in the real window, counting the clicks. */
@Tag("long")
class WayThroughIT {
  private static final int MAX_CLICKS = 4;
  private static final TestCluster CLUSTER = TestCluster.shared();

  @TempDir Path folder;

  private final Random random = new Random(1);
  private final ToyPhotos photos = new ToyPhotos();
  private ControlCenterRobot window;

  @BeforeEach
  void open() throws TimeoutException {
    window = ControlCenterRobot.open(CLUSTER.home());
  }

  @AfterEach
  void close() throws TimeoutException {
    window.close();
  }

  @Test
  void fromAFolderOfPhotos() throws IOException {
    RealWeights.assume(CLUSTER, Encoder.DINOV2_SMALL);
    for (int i = 0; i < 15; i++) {
      photos.write(folder.resolve("toys/ball/" + i + ".png"), /* round= */ true);
      photos.write(folder.resolve("toys/brick/" + i + ".png"), /* round= */ false);
    }

    window.drop(".top-bar", folder.resolve("toys"));
    trainAndTry("One of 2 classes: ball, brick.", "15 items");
    window.drop("#try-pane", photos.write(folder.resolve("new.png"), /* round= */ false));

    awaitAnswer(answer -> assertThat(answer).endsWith("brick"));
  }

  @Test
  void fromATableWithAPrice() throws IOException {
    StringBuilder table = new StringBuilder("area,floor,lift,price\n");
    for (int i = 0; i < 200; i++) {
      int area = 30 + random.nextInt(120);
      table.append(
          area
              + ","
              + random.nextInt(6)
              + (random.nextBoolean() ? ",yes," : ",no,")
              + (3000 * area + random.nextInt(9000))
              + "\n");
    }

    window.drop(".top-bar", Files.writeString(folder.resolve("flats.csv"), table));
    window.click("#predict-price");
    trainAndTry("A number from", "floor");
    window.type("130");

    awaitAnswer(answer -> {
      assertThat(answer).startsWith("price: ");
      assertThat(Long.parseLong(answer.replaceAll("\\D", ""))).isBetween(360_000L, 430_000L);
    });
  }

  @Test
  void fromATableOfTexts() throws IOException {
    RealWeights.assume(CLUSTER, Encoder.MINILM);
    StringBuilder table = new StringBuilder("message,topic\n");
    for (int i = 0; i < 30; i++) {
      table.append(
          "The parcel with my order %d has still not been delivered to me,shipping\n".formatted(i));
      table.append(
          "You have charged my credit card twice for the invoice %d,billing\n".formatted(i));
    }

    window.drop(".top-bar", Files.writeString(folder.resolve("tickets.csv"), table));
    trainAndTry("One of 2 classes", "The parcel with my order 0");
    window.type("When will the parcel arrive?");
    awaitAnswer(answer -> assertThat(answer).isEqualTo("topic: shipping"));
    window.type("My card was charged too much");

    awaitAnswer(answer -> assertThat(answer).isEqualTo("topic: billing"));
  }

  private void trainAndTry(String... understood) {
    window.awaitTexts(List.of("What do you want to predict?", "Your model: ", "minute"));
    assertThat(window.page()).contains(understood);
    window.click("#train");
    window.awaitVerdict();
    window.awaitTexts(List.of("Always "));
    window.click("#run-try");
    window.awaitFocusWithin("#try-pane");
  }

  private void awaitAnswer(Consumer<String> check) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> check.accept(window.textOf("#try-pane .answer")));
    assertThat(window.clicks()).isLessThanOrEqualTo(MAX_CLICKS);
  }
}
