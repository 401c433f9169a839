package io.trainyard.data.synthetic;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SeedMixer;
import java.nio.ByteBuffer;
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

  @Override
  public ItemShape itemShape() {
    return SHAPE;
  }

  @Override
  public int classes() {
    return DigitGlyph.DIGITS.size();
  }

  @Override
  public int label(long index) {
    return (int)
        Long.remainderUnsigned(SeedMixer.mix(seed ^ LABEL_SALT, index), DigitGlyph.DIGITS.size());
  }

  @Override
  public void read(long index, ByteBuffer into) {
    SplittableRandom random = new SplittableRandom(SeedMixer.mix(seed, index));
    StrokeCanvas canvas = new StrokeCanvas(SIDE);
    Pen pen = Pen.random(random);
    for (double[] stroke : DigitGlyph.DIGITS.get(label(index)).strokes()) {
      pen.draw(stroke, canvas, random);
    }
    if (random.nextInt(5) == 0) {
      drawStrayLine(canvas, random);
    }
    double brightness = 180 + random.nextInt(76);
    double speckles = 8 + random.nextInt(28);
    byte[] item = new byte[canvas.pixels()];
    for (int pixel = 0; pixel < canvas.pixels(); pixel++) {
      double grey = canvas.at(pixel) * brightness + (random.nextDouble() - 0.35) * speckles;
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
}
