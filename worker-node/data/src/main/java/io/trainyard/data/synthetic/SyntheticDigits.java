package io.trainyard.data.synthetic;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SeedMixer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates handwriting-like digits in MNIST's format, 28x28 grey. Each one has a random rotation,
 * slant, size, position, line width, wobble and noise, and sometimes a stray line. The same seed
 * and index give the same item and label on every machine. Thread-safe.
 *
 * @param seed training and test sets must use different ones
 */
public record SyntheticDigits(long items, long seed) implements IndexedItems {
  public static final long TRAINING_ITEMS = 60_000;
  public static final long TEST_ITEMS = 10_000;
  private static final int SIDE = 28;
  private static final ItemShape SHAPE = ItemShape.of(SIDE, SIDE);
  private static final double BOX = 20;
  private static final long LABEL_SALT = 0x4C4142454CL;

  private static final int ARC_STEPS = 12;

  /**
   * The strokes of each digit, in the order of the labels. A stroke is a polyline in a box of 1x1
   * with y pointing down, given as alternating x and y.
   */
  private static final List<List<double[]>> GLYPHS =
      List.of(
          List.of(arc(0.5, 0.5, 0.32, 0.45, 0, 360)),
          List.of(line(0.32, 0.22, 0.52, 0.05, 0.52, 0.95)),
          List.of(arc(0.5, 0.3, 0.3, 0.25, 190, 395), line(0.75, 0.44, 0.2, 0.94, 0.82, 0.94)),
          List.of(arc(0.47, 0.28, 0.28, 0.23, 200, 450), arc(0.47, 0.72, 0.32, 0.23, 270, 520)),
          List.of(line(0.62, 0.05, 0.16, 0.64, 0.86, 0.64), line(0.66, 0.4, 0.66, 0.96)),
          List.of(line(0.78, 0.06, 0.28, 0.06, 0.24, 0.46), arc(0.47, 0.67, 0.31, 0.27, 230, 510)),
          List.of(line(0.68, 0.04, 0.4, 0.28, 0.22, 0.62), arc(0.49, 0.69, 0.28, 0.26, 0, 360)),
          List.of(line(0.18, 0.07, 0.82, 0.07, 0.42, 0.96)),
          List.of(arc(0.5, 0.27, 0.25, 0.22, 0, 360), arc(0.5, 0.72, 0.3, 0.24, 0, 360)),
          List.of(arc(0.5, 0.31, 0.28, 0.26, 0, 360), line(0.78, 0.34, 0.74, 0.6, 0.56, 0.96)));

  @Override
  public ItemShape itemShape() {
    return SHAPE;
  }

  @Override
  public int classes() {
    return GLYPHS.size();
  }

  @Override
  public int label(long index) {
    return (int) Long.remainderUnsigned(SeedMixer.mix(seed ^ LABEL_SALT, index), GLYPHS.size());
  }

  @Override
  public void read(long index, ByteBuffer into) {
    SplittableRandom random = new SplittableRandom(SeedMixer.mix(seed, index));
    StrokeCanvas canvas = new StrokeCanvas();
    Pen pen = Pen.random(random);
    for (double[] stroke : GLYPHS.get(label(index))) {
      pen.draw(stroke, canvas, random);
    }
    if (random.nextInt(5) == 0) {
      drawStrayLine(canvas, random);
    }
    double brightness = 180 + random.nextInt(76);
    double speckles = 8 + random.nextInt(28);
    byte[] item = new byte[canvas.ink.length];
    for (int pixel = 0; pixel < canvas.ink.length; pixel++) {
      double grey = canvas.ink[pixel] * brightness + (random.nextDouble() - 0.35) * speckles;
      item[pixel] = rounded(grey);
    }
    into.put(item);
  }

  private static byte rounded(double grey) {
    return (byte) (grey <= 0 ? 0 : grey >= 255 ? 255 : (int) (grey + 0.5));
  }

  private static void drawStrayLine(StrokeCanvas canvas, SplittableRandom random) {
    double x = random.nextDouble() * SIDE;
    double y = random.nextDouble() * SIDE;
    double dx = (random.nextDouble() - 0.5) * 10;
    double dy = (random.nextDouble() - 0.5) * 10;
    canvas.stroke(x, y, x + dx, y + dy, 1);
  }

  /** Maps a digit's box to the canvas with a rotation, slant, size and position. */
  private record Pen(double xx, double xy, double yx, double yy, double x, double y, double width) {
    static Pen random(SplittableRandom random) {
      double turn = (random.nextDouble() - 0.5) * 0.5;
      double slant = (random.nextDouble() - 0.5) * 0.6;
      double wide = BOX * (0.6 + 0.45 * random.nextDouble());
      double high = BOX * (0.75 + 0.35 * random.nextDouble());
      double cos = StrictMath.cos(turn);
      double sin = StrictMath.sin(turn);
      return new Pen(
          cos * wide,
          (cos * slant - sin) * high,
          sin * wide,
          (sin * slant + cos) * high,
          13.5 + (random.nextDouble() - 0.5) * 5,
          13.5 + (random.nextDouble() - 0.5) * 5,
          1.2 + 1.8 * random.nextDouble());
    }

    void draw(double[] stroke, StrokeCanvas canvas, SplittableRandom random) {
      double wobble = 0.05;
      double lastX = 0;
      double lastY = 0;
      for (int i = 0; i < stroke.length; i += 2) {
        double px = stroke[i] - 0.5 + (random.nextDouble() - 0.5) * wobble;
        double py = stroke[i + 1] - 0.5 + (random.nextDouble() - 0.5) * wobble;
        double toX = x + xx * px + xy * py;
        double toY = y + yx * px + yy * py;
        if (i > 0) {
          canvas.stroke(lastX, lastY, toX, toY, width);
        }
        lastX = toX;
        lastY = toY;
      }
    }
  }

  private static double[] line(double... points) {
    return points;
  }

  /** Part of an ellipse; the angles are in degrees, clockwise from the right. */
  private static double[] arc(double x, double y, double rx, double ry, double from, double to) {
    List<Double> points = new ArrayList<>();
    for (int i = 0; i <= ARC_STEPS; i++) {
      double angle = StrictMath.toRadians(from + (to - from) * i / ARC_STEPS);
      points.add(x + rx * StrictMath.cos(angle));
      points.add(y + ry * StrictMath.sin(angle));
    }
    return points.stream().mapToDouble(Double::doubleValue).toArray();
  }

  /** A square of grey values with smooth strokes. Not thread-safe. */
  private static final class StrokeCanvas {

    private final double[] ink = new double[SIDE * SIDE];

    /** Draws a straight stroke that fades to nothing within one pixel around its width. */
    void stroke(double x1, double y1, double x2, double y2, double width) {
      double reach = width / 2 + 1;
      int left = (int) Math.max(0, Math.floor(Math.min(x1, x2) - reach));
      int right = (int) Math.min(SIDE - 1, Math.ceil(Math.max(x1, x2) + reach));
      int top = (int) Math.max(0, Math.floor(Math.min(y1, y2) - reach));
      int bottom = (int) Math.min(SIDE - 1, Math.ceil(Math.max(y1, y2) + reach));
      double dx = x2 - x1;
      double dy = y2 - y1;
      double square = Math.max(1e-9, dx * dx + dy * dy);
      double edge = reach - 0.5;
      // Compare squares first: most pixels around a diagonal stroke are out of reach and need no
      // root.
      double far = edge * edge;
      for (int y = top; y <= bottom; y++) {
        double fromY = y - y1;
        for (int at = y * SIDE + left, x = left; x <= right; x++, at++) {
          double fromX = x - x1;
          double along = clamped((fromX * dx + fromY * dy) / square);
          double ox = fromX - along * dx;
          double oy = fromY - along * dy;
          double distance = ox * ox + oy * oy;
          if (distance < far && ink[at] < 1) {
            double covered = edge - Math.sqrt(distance);
            if (covered > ink[at]) {
              ink[at] = covered < 1 ? covered : 1;
            }
          }
        }
      }
    }

    private static double clamped(double value) {
      return value < 0 ? 0 : value > 1 ? 1 : value;
    }
  }
}
