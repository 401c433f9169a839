package io.trainyard.data.item.augmentation;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SeedMixer;

/**
 * Changes training pictures at random. What happens to a picture depends only on its pixels, the
 * seed, the epoch and its position in the epoch, so all workers and attempts train on the same
 * pictures. Not thread-safe.
 */
public final class PictureAugmenter {
  private static final long SALT = 0x4155474D454E54L;

  private final PictureAugmentation augmentation;
  private final long seed;
  private final int rows;
  private final int columns;
  private final int channels;
  private final float[] original;
  private final float[] changed;
  private int epoch;
  private long position;

  /**
   * @param shape rows x columns, or rows x columns x channels
   */
  public PictureAugmenter(PictureAugmentation augmentation, ItemShape shape, long seed) {
    if (shape.rank() != 2 && shape.rank() != 3) {
      throw new TrainyardException(
          ErrorCode.INVALID_HYPERPARAMETER,
          "Only pictures can be changed at random, not items of " + shape + ".");
    }
    this.augmentation = augmentation;
    this.seed = SeedMixer.mix(SALT, seed);
    this.rows = shape.length(0);
    this.columns = shape.length(1);
    this.channels = shape.rank() == 3 ? shape.length(2) : 1;
    this.original = new float[shape.size()];
    this.changed = new float[shape.size()];
  }

  private PictureAugmenter(PictureAugmenter other) {
    this.augmentation = other.augmentation;
    this.seed = other.seed;
    this.rows = other.rows;
    this.columns = other.columns;
    this.channels = other.channels;
    this.original = new float[other.original.length];
    this.changed = new float[other.changed.length];
    this.epoch = other.epoch;
    this.position = other.position;
  }

  /** Returns an augmenter for another thread, which starts so many items later. */
  public PictureAugmenter after(int items) {
    PictureAugmenter later = new PictureAugmenter(this);
    later.skip(items);
    return later;
  }

  public void skip(int items) {
    position += items;
  }

  /** Must be called before the items from a position on; positions count from 0. */
  public void moveTo(int epoch, long firstPosition) {
    this.epoch = epoch;
    position = firstPosition;
  }

  /** Like {@link Chunk#copyItem}, but changes the picture that belongs to the next position. */
  public void copyItem(Chunk chunk, int index, int[] order, float[] into, int offset) {
    chunk.copyBytes(index, original);
    boolean mirrored = augmentation.mirror() && isMirrorTurn();
    long itemSeed = SeedMixer.mix(SeedMixer.mix(seed, epoch), position);
    change(PictureChange.random(augmentation, rows, columns, itemSeed, mirrored));
    position++;
    for (int i = 0; i < order.length; i++) {
      into[offset + i] = Math.min(1, changed[order[i]]);
    }
  }

  /**
   * Each picture is mirrored in every second epoch, which repeats it less often than a random
   * choice (Jordan, 2024). Its pixels identify it, because its position differs from epoch to
   * epoch.
   */
  private boolean isMirrorTurn() {
    long hash = 0;
    for (int at = 0; at < original.length; at += channels) {
      hash = 31 * hash + Float.floatToRawIntBits(original[at]);
    }
    return ((SeedMixer.mix(seed, hash) + epoch) & 1) == 1;
  }

  private void change(PictureChange change) {
    float maxX = columns - 1;
    float maxY = rows - 1;
    int at = 0;
    for (int row = 0; row < rows; row++) {
      float rowX = change.xOfRow(row);
      float rowY = change.yOfRow(row);
      for (int column = 0; column < columns; column++) {
        float x = within(rowX + column * change.xPerColumn(), maxX);
        float y = within(rowY + column * change.yPerColumn(), maxY);
        at = interpolate(x, y, change.brightness(), at);
      }
    }
  }

  /** Points outside of the picture have the colour of its edge. */
  private static float within(float value, float max) {
    return value < 0 ? 0 : value > max ? max : value;
  }

  /** Writes all channels of one point and returns the index after them. */
  private int interpolate(float x, float y, float brightness, int at) {
    int left = (int) x;
    int top = (int) y;
    float right = x - left;
    float bottom = y - top;
    int from = (top * columns + left) * channels;
    int toRight = left < columns - 1 ? channels : 0;
    int toBottom = top < rows - 1 ? columns * channels : 0;
    changed[at] = colour(from, toRight, toBottom, right, bottom) * brightness;
    // Without this condition, the loop would double the time for grey pictures.
    if (channels > 1) {
      for (int i = 1; i < channels; i++) {
        changed[at + i] = colour(from + i, toRight, toBottom, right, bottom) * brightness;
      }
    }
    return at + channels;
  }

  private float colour(int topLeft, int toRight, int toBottom, float right, float bottom) {
    int bottomLeft = topLeft + toBottom;
    float above = original[topLeft];
    above += right * (original[topLeft + toRight] - above);
    float below = original[bottomLeft];
    below += right * (original[bottomLeft + toRight] - below);
    return above + bottom * (below - above);
  }

  /**
   * One random affine change of a picture. It maps each point of the new picture to the point of
   * the old one that gives its colour; both coordinates are linear in the new row and column.
   *
   * @param brightness factor for all colours
   */
  private record PictureChange(
      float x,
      float xPerRow,
      float xPerColumn,
      float y,
      float yPerRow,
      float yPerColumn,
      float brightness) {

    /** Chooses a change; the same seed gives the same one on every machine. */
    static PictureChange random(
        PictureAugmentation most, int rows, int columns, long seed, boolean mirrored) {
      double angle = StrictMath.toRadians(most.rotation() * between(seed, 0));
      double scale = 1 + most.zoom() * between(seed, 1);
      double moveX = move(most, columns, between(seed, 2));
      double moveY = move(most, rows, between(seed, 3));
      double direction = mirrored ? -1 : 1;
      double brightness = 1 + most.brightness() * between(seed, 5);
      double cos = StrictMath.cos(angle) / scale;
      double sin = StrictMath.sin(angle) / scale;
      // The new picture's centre is (toX, toY), where the old one's is (centreX, centreY).
      double centreX = (columns - 1) / 2.0;
      double centreY = (rows - 1) / 2.0;
      double toX = centreX + moveX;
      double toY = centreY + moveY;
      return new PictureChange(
          (float) (centreX - direction * (cos * toX + sin * toY)),
          (float) (direction * sin),
          (float) (direction * cos),
          (float) (centreY + sin * toX - cos * toY),
          (float) cos,
          (float) -sin,
          (float) brightness);
    }

    /** With whole pixels, the largest moves are as likely as the others. */
    private static double move(PictureAugmentation most, int side, double random) {
      double largest = most.shift() * side;
      return most.wholePixels()
          ? Math.round((Math.round(largest) + 0.5) * random)
          : largest * random;
    }

    float xOfRow(int row) {
      return x + row * xPerRow;
    }

    float yOfRow(int row) {
      return y + row * yPerRow;
    }

    /** Returns a random number from -1 to 1. */
    private static double between(long seed, int which) {
      return (SeedMixer.mix(seed, which) >> 11) * 0x1p-52;
    }
  }
}
