package io.trainyard.data.picture.ink;

import io.trainyard.data.picture.PictureArchiveBuilder;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.util.Random;
import java.util.function.DoubleBinaryOperator;

/** Draws the pictures of tests. Figures have a height of 1, and their middle at 0. */
final class Sketch {
  static final Shape RING = new Ellipse2D.Double(-0.35, -0.5, 0.7, 1);
  static final Shape ZED = path(-0.3, -0.5, 0.3, -0.5, -0.3, 0.5, 0.3, 0.5);
  static final Shape SHIRT =
      path(
          -0.5, -0.2, -0.25, -0.5, 0.25, -0.5, 0.5, -0.2, 0.3, -0.1, 0.3, 0.5, -0.3, 0.5, -0.3,
          -0.1);

  private final BufferedImage image;
  private final Graphics2D pen;

  Sketch(int width, int height, Color paper) {
    image = PictureArchiveBuilder.plain(height, width, paper);
    pen = image.createGraphics();
    pen.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    pen.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
  }

  static Color grey(int level) {
    return new Color(level, level, level);
  }

  private static Shape path(double... points) {
    Path2D path = new Path2D.Double();
    path.moveTo(points[0], points[1]);
    for (int i = 2; i < points.length; i += 2) {
      path.lineTo(points[i], points[i + 1]);
    }
    return path;
  }

  static Shape at(Shape figure, double x, double y, double height) {
    return new AffineTransform(height, 0, 0, height, x, y).createTransformedShape(figure);
  }

  Sketch draw(Shape shape, Color colour, double width) {
    pen.setColor(colour);
    pen.setStroke(new BasicStroke((float) width, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
    pen.draw(shape);
    return this;
  }

  Sketch fill(Shape shape, Color colour) {
    pen.setColor(colour);
    pen.fill(shape);
    return this;
  }

  /** Multiplies the brightness at each x and y. */
  Sketch lit(DoubleBinaryOperator light) {
    for (int y = 0; y < image.getHeight(); y++) {
      for (int x = 0; x < image.getWidth(); x++) {
        double factor = light.applyAsDouble(x, y);
        int[] pixel = image.getRaster().getPixel(x, y, (int[]) null);
        for (int i = 0; i < pixel.length; i++) {
          pixel[i] = (int) Math.max(0, Math.min(255, pixel[i] * factor));
        }
        image.getRaster().setPixel(x, y, pixel);
      }
    }
    return this;
  }

  Sketch inverted() {
    for (int y = 0; y < image.getHeight(); y++) {
      for (int x = 0; x < image.getWidth(); x++) {
        image.setRGB(x, y, image.getRGB(x, y) ^ 0xFFFFFF);
      }
    }
    return this;
  }

  Sketch grainy(double share) {
    Random random = new Random(1);
    return lit((x, y) -> 1 + share * random.nextGaussian());
  }

  byte[] png() {
    return PictureArchiveBuilder.png(image);
  }

  /** The correlation of two items: 1 if they show the same. */
  static double likeness(byte[] first, byte[] second) {
    double[] sums = new double[5];
    for (int i = 0; i < first.length; i++) {
      double a = first[i] & 0xFF;
      double b = second[i] & 0xFF;
      double[] terms = {a, b, a * a, b * b, a * b};
      for (int term = 0; term < terms.length; term++) {
        sums[term] += terms[term] / first.length;
      }
    }
    return (sums[4] - sums[0] * sums[1])
        / Math.sqrt((sums[2] - sums[0] * sums[0]) * (sums[3] - sums[1] * sums[1]));
  }
}
