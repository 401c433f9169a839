package io.trainyard.acceptance;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;

/** Pictures of digits as a user could draw them. */
final class DrawnDigits {
  private DrawnDigits() {}

  /** A thin dark 7 in a corner of a square of paper that is darker than middle grey. */
  static Path seven(Path folder, int side) throws IOException {
    BufferedImage sheet = new BufferedImage(side, side, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = sheet.createGraphics();
    pen.setColor(new Color(115, 115, 115));
    pen.fillRect(0, 0, side, side);
    pen.setColor(Color.BLACK);
    pen.drawLine(side / 10, side / 10, side * 4 / 10, side / 10);
    pen.drawLine(side * 4 / 10, side / 10, side / 4, side / 2);
    Path file = folder.resolve("seven" + side + ".png");
    ImageIO.write(sheet, "png", file.toFile());
    return file;
  }

  /** A dark 1 on white, off center. */
  static Path one(Path folder) throws IOException {
    BufferedImage sheet = new BufferedImage(300, 240, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = sheet.createGraphics();
    pen.setColor(Color.WHITE);
    pen.fillRect(0, 0, 300, 240);
    pen.setColor(Color.DARK_GRAY);
    pen.fillRoundRect(60, 30, 18, 150, 12, 12);
    Path file = folder.resolve("one.png");
    ImageIO.write(sheet, "png", file.toFile());
    return file;
  }
}
