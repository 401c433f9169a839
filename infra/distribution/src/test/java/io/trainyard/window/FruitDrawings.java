package io.trainyard.window;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;
import javax.imageio.ImageIO;

/** Draws fruit for the pictures of the manual, which then need nobody's photos. */
final class FruitDrawings {
  private static final int SIDE = 224;
  private static final Color STALK = new Color(0x4d7c2a);

  private final Random random = new Random(1);
  private int written = 100;

  enum Fruit {
    APPLE,
    CHERRY,
    LEMON;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  void write(Path folder, Fruit fruit) throws IOException {
    BufferedImage image = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    pen.setColor(Color.getHSBColor(random.nextFloat(), 0.2f, random.nextFloat(0.8f, 0.95f)));
    pen.fillRect(0, 0, SIDE, SIDE);
    pen.translate(SIDE / 2 + random.nextInt(-18, 18), SIDE / 2 + random.nextInt(-14, 14));
    pen.rotate(random.nextDouble(-0.5, 0.5));
    double zoom = random.nextDouble(0.8, 1.2);
    pen.scale(zoom, zoom);
    pen.setStroke(new BasicStroke(5));
    switch (fruit) {
      case APPLE -> apple(pen);
      case CHERRY -> cherries(pen);
      case LEMON -> lemon(pen);
    }
    pen.dispose();
    Files.createDirectories(folder);
    ImageIO.write(image, "png", folder.resolve("IMG_" + ++written + ".png").toFile());
  }

  private void apple(Graphics2D pen) {
    pen.setColor(STALK);
    pen.drawLine(0, -40, 4, -72);
    pen.fillOval(4, -72, 34, 16);
    pen.setColor(Color.getHSBColor(random.nextFloat(0.03f), 0.85f, random.nextFloat(0.7f, 0.9f)));
    pen.fillOval(-56, -48, 74, 106);
    pen.fillOval(-18, -48, 74, 106);
  }

  private void cherries(Graphics2D pen) {
    pen.setColor(STALK);
    pen.drawLine(0, -66, -30, 20);
    pen.drawLine(0, -66, 32, 24);
    pen.setColor(Color.getHSBColor(0.97f, 0.9f, random.nextFloat(0.4f, 0.6f)));
    pen.fillOval(-58, 10, 52, 50);
    pen.fillOval(6, 14, 52, 50);
  }

  private void lemon(Graphics2D pen) {
    pen.setColor(Color.getHSBColor(random.nextFloat(0.13f, 0.16f), 0.85f, 0.95f));
    pen.fillOval(-60, -44, 120, 88);
    pen.fillOval(-74, -13, 148, 26);
  }
}
