package io.trainyard.window;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import javax.imageio.ImageIO;

/** Draws balls and bricks, the same ones in each test. */
final class ToyPhotos {
  private final Random random = new Random(1);

  Path write(Path file, boolean round) throws IOException {
    BufferedImage image = new BufferedImage(128, 128, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setColor(Color.getHSBColor(random.nextFloat(), 0.3f, 0.9f));
    pen.fillRect(0, 0, 128, 128);
    pen.setColor(Color.getHSBColor(random.nextFloat(), 0.9f, 0.5f));
    int corner = round ? 128 : 0;
    int side = 50 + random.nextInt(30);
    pen.fillRoundRect(8 + random.nextInt(32), 8 + random.nextInt(32), side, side, corner, corner);
    pen.dispose();
    Files.createDirectories(file.getParent());
    ImageIO.write(image, "png", file.toFile());
    return file;
  }
}
