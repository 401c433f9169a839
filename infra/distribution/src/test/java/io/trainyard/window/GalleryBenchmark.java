package io.trainyard.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.TestCluster;
import java.awt.image.BufferedImage;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scrolls through 100,000 pictures in the real window, and prints frame times and memory. */
class GalleryBenchmark {
  private static final int ITEMS = 100_000;
  private static final int FRAMES = 600;

  @TempDir Path folder;

  @Test
  void scroll() throws Exception {
    try (TestCluster cluster = TestCluster.embedded(Map.of())) {
      cluster.succeed("dataset", "add", pictures().toString());
      try (ControlCenterRobot window = ControlCenterRobot.open(cluster.home())) {
        window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
        window.awaitTexts(List.of("100,000 items", ".png"));
        VirtualFlow<?> flow =
            window.on(() -> (VirtualFlow<?>) window.root().lookup(".item-grid .virtual-flow"));
        for (int round = 0; round < 2; round++) {
          measure("wheel", window, frame -> flow.scrollPixels(40));
          measure(
              "dragging through all", window, frame -> flow.setPosition(frame / (double) FRAMES));
          window.on(() -> flow.scrollPixels(-1e9));
        }
        assertThat(window.on(flow::getCellCount)).isGreaterThan(ITEMS / 20);
      }
    }
  }

  private static void measure(String what, ControlCenterRobot window, IntConsumer step) {
    long[] times = new long[FRAMES + 1];
    CompletableFuture<Void> done = new CompletableFuture<>();
    AnimationTimer timer =
        new AnimationTimer() {
          private int frame;

          @Override
          public void handle(long now) {
            times[frame] = System.nanoTime();
            step.accept(frame);
            if (frame++ == FRAMES) {
              stop();
              done.complete(null);
            }
          }
        };
    Platform.runLater(timer::start);
    done.join();
    window.awaitTexts(List.of(".png"));
    long[] millis =
        IntStream.range(0, FRAMES)
            .mapToLong(at -> (times[at + 1] - times[at]) / 1_000_000)
            .sorted()
            .toArray();
    ManagementFactory.getMemoryMXBean().gc();
    System.out.printf(
        "%s: frames of %d ms (median) and %d ms (p99), then %d MB of heap%n",
        what,
        millis[FRAMES / 2],
        millis[FRAMES * 99 / 100],
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20);
  }

  private Path pictures() throws IOException {
    Path file = folder.resolve("many.zip");
    Random random = new Random(1);
    BufferedImage picture = new BufferedImage(16, 16, BufferedImage.TYPE_INT_RGB);
    ImageIO.setUseCache(false);
    try (ZipOutputStream zip =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      for (int item = 0; item < ITEMS; item++) {
        picture.setRGB(item % 16, item / 16 % 16, random.nextInt());
        zip.putNextEntry(new ZipEntry("class" + item % 10 + "/" + item + ".png"));
        ImageIO.write(picture, "png", zip);
      }
    }
    return file;
  }
}
