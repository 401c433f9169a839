package io.trainyard.data.item.augmentation;

import io.trainyard.data.item.SeedMixer;

/**
 * One random affine change of a picture. It maps each point of the new picture to the point of the
 * old one that gives its colour; both coordinates are linear in the new row and column.
 *
 * @param brightness factor for all colours
 */
record PictureChange(
    float x,
    float xPerRow,
    float xPerColumn,
    float y,
    float yPerRow,
    float yPerColumn,
    float brightness) {

  /** Chooses a change; the same seed gives the same one on every machine. */
  static PictureChange random(PictureAugmentation most, int rows, int columns, long seed) {
    double angle = StrictMath.toRadians(most.rotation() * between(seed, 0));
    double scale = 1 + most.zoom() * between(seed, 1);
    double moveX = most.shift() * columns * between(seed, 2);
    double moveY = most.shift() * rows * between(seed, 3);
    double direction = most.mirror() && between(seed, 4) < 0 ? -1 : 1;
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
