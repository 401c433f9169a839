package io.trainyard.acceptance;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import javax.imageio.ImageIO;

/** Colour pictures of discs and squares, which Trainyard takes for photos. */
final class DrawnShapes {
  private final Random random = new Random(11);

  /** Writes so many pictures: disc/0.png, square/1.png, and so on. */
  Path folder(Path shapes, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      boolean round = i % 2 == 0;
      Path ofClass = Files.createDirectories(shapes.resolve(round ? "disc" : "square"));
      draw(ofClass.resolve(i + ".png"), round);
    }
    return shapes;
  }

  /** A shape of any colour and size, anywhere on a picture that is not square. */
  Path draw(Path file, boolean round) throws IOException {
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

  /**
   * Draws a disc anywhere, and a chequered patch in a corner from 0 to 3, row by row; -1 for no
   * patch.
   */
  Path drawWithPatch(Path file, int corner) throws IOException {
    BufferedImage image = new BufferedImage(240, 180, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setColor(Color.LIGHT_GRAY);
    pen.fillRect(0, 0, 240, 180);
    pen.setColor(Color.getHSBColor(0.6f, 0.3f * random.nextFloat(), 0.5f));
    pen.fillOval(60 + random.nextInt(60), 30 + random.nextInt(60), 50 + random.nextInt(10), 55);
    pen.dispose();
    for (int i = 0; corner >= 0 && i < 40 * 40; i++) {
      int colour = (i % 40 / 8 + i / 40 / 8) % 2 == 0 ? 0xFF0000 : 0xFFFF00;
      image.setRGB(2 + corner % 2 * 196 + i % 40, 2 + corner / 2 * 136 + i / 40, colour);
    }
    ImageIO.write(image, "png", file.toFile());
    return file;
  }
}
