package io.trainyard.acceptance;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import javax.imageio.ImageIO;

/** Pictures of 160 x 120 pixels with a disc in each half, whose colour is its class. */
final class DrawnCells {
  static final List<String> NAMES = List.of("Platelets", "RBC", "WBC");
  private static final List<Color> COLOURS = List.of(Color.GREEN, Color.RED, Color.BLUE);
  private static final int WIDTH = 160;
  private static final int HEIGHT = 120;

  private DrawnCells() {}

  /** Writes a dataset in the layout of YOLO. */
  static Path writeYolo(Path folder, int pictures) throws IOException {
    Files.createDirectories(folder.resolve("labels"));
    Files.write(folder.resolve("classes.txt"), NAMES);
    for (int i = 0; i < pictures; i++) {
      Files.write(
          folder.resolve("labels/" + i + ".txt"),
          draw(folder.resolve("images/" + i + ".jpg"), i).stream().map(DrawnCells::line).toList());
    }
    return folder;
  }

  private static String line(ObjectBox cell) {
    return "%s %s %s %s %s"
        .formatted(
            NAMES.indexOf(cell.label()),
            (cell.xmin() + cell.xmax()) / 2 / WIDTH,
            (cell.ymin() + cell.ymax()) / 2 / HEIGHT,
            cell.bounds().width() / WIDTH,
            cell.bounds().height() / HEIGHT);
  }

  /** Returns the boxes in pixels. */
  static List<ObjectBox> draw(Path file, int seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    BufferedImage image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < WIDTH * HEIGHT; i++) {
      image.setRGB(i % WIDTH, i / WIDTH, 0x010101 * random.nextInt(200, 230));
    }
    Graphics2D pen = image.createGraphics();
    List<ObjectBox> cells = new ArrayList<>();
    for (int half = 0; half < 2; half++) {
      int kind = (seed + half) % NAMES.size();
      int size = random.nextInt(36, 56);
      int x = half * WIDTH / 2 + random.nextInt(WIDTH / 2 - size);
      int y = random.nextInt(HEIGHT - size);
      pen.setColor(COLOURS.get(kind));
      pen.fillOval(x, y, size, size);
      cells.add(ObjectBox.of(NAMES.get(kind), null, new BoundingBox(x, y, x + size, y + size)));
    }
    pen.dispose();
    Files.createDirectories(file.getParent());
    ImageIO.write(image, "jpg", file.toFile());
    return cells;
  }
}
