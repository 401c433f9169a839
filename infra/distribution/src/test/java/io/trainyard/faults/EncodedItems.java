package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.RealWeights;
import io.trainyard.acceptance.ShellCommand;
import io.trainyard.acceptance.TestCluster;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.TaskRequest;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** Datasets whose encoding has about ten jobs of one or two seconds. */
enum EncodedItems {
  RECORDINGS(480),
  PICTURES(100);

  private static final Encoder ENCODER = Encoder.DINOV2_SMALL;
  private static final int STEPS = 3_000;
  private static final int SIDE = 64;

  private final int items;

  EncodedItems(int items) {
    this.items = items;
  }

  int items() {
    return items;
  }

  /** With folds, the model does not depend on the number of workers. */
  TaskRequest task() {
    Map<String, Object> settings = new HashMap<>(Map.of("folds", 3, "units", List.of(16)));
    if (this == PICTURES) {
      settings.put("encoder", ENCODER.key());
    }
    return new TaskRequest(dataset(), 2, 32, 0.001, 7L, null, null, null, null, settings);
  }

  /** Stores the dataset unless the cluster has it. Skips the test if weights cannot be had. */
  void storeIn(TestCluster cluster) throws IOException {
    Path folder = cluster.home().resolve(dataset());
    if (Files.exists(folder)) {
      return;
    }
    if (this == PICTURES) {
      RealWeights.assume(cluster, ENCODER);
    }
    Files.createDirectory(folder);
    Path files = this == PICTURES ? writeShapes(folder) : writeWaves(folder.resolve("waves.ts"));
    ShellCommand.Result added =
        cluster.trainyard("dataset", "add", files.toString(), "--name", dataset());
    assertThat(added.exitCode()).as("%s%s", added.out(), added.err()).isZero();
  }

  private String dataset() {
    return name().toLowerCase(Locale.ROOT);
  }

  private Path writeWaves(Path file) throws IOException {
    Random random = new Random(3);
    try (Writer text = Files.newBufferedWriter(file)) {
      text.write("@problemName waves\n@classLabel true slow fast\n@data\n");
      for (int i = 0; i < items; i++) {
        text.write(i % 2 == 0 ? wave(0.2, random) + ":slow\n" : wave(1.1, random) + ":fast\n");
      }
    }
    return file;
  }

  private static String wave(double speed, Random random) {
    return IntStream.range(0, STEPS)
        .mapToObj(step -> "" + Math.round(50 * Math.sin(speed * step) + random.nextInt(30)))
        .collect(Collectors.joining(","));
  }

  private Path writeShapes(Path folder) throws IOException {
    for (int i = 0; i < items; i++) {
      int size = 20 + i / 10;
      int corner = i % 2 * size;
      BufferedImage image = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_INT_RGB);
      Graphics2D pen = image.createGraphics();
      pen.fillRoundRect(i % 10 * 3, i % 7 * 4, size, size, corner, corner);
      pen.dispose();
      Path shapes = Files.createDirectories(folder.resolve(corner == 0 ? "square" : "disc"));
      ImageIO.write(image, "png", shapes.resolve(i + ".png").toFile());
    }
    return folder;
  }
}
