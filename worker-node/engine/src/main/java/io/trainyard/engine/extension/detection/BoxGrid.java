package io.trainyard.engine.extension.detection;

import io.trainyard.contract.detection.BoundingBox;

/**
 * The layout of a detector's outputs. Each token has 2 x 2 places, and each place has a probability
 * for each class, and its distances to the left, top, right and bottom side of a box, as in FCOS
 * (Tian et al., 2019). The unit of a distance is the spacing of the places.
 *
 * <p>The outputs have the shape (class or side, row in the token, column in the token, row of the
 * token, column of the token).
 *
 * @param rows with {@code columns}, those of the tokens
 */
public record BoxGrid(int classes, int rows, int columns) {
  public static final int SIDES = 4;

  /** The places along each side of a token. */
  public static final int SPLIT = 2;

  /**
   * A probability is sigmoid(logit + this), so it starts at 1 %: nearly all places are background.
   */
  public static final float LOGIT_OFFSET = -4.6f;

  /** A distance is exp(min(logit + this, {@link #MAX_LOG_DISTANCE})), so it starts at one token. */
  public static final float LOG_DISTANCE_OFFSET = 0.7f;

  public static final float MAX_LOG_DISTANCE = 6;

  public int places() {
    return SPLIT * SPLIT * rows * columns;
  }

  public int outputSize() {
    return (classes + SIDES) * places();
  }

  /** Returns the whole item, in the unit of the distances. */
  public BoundingBox frame() {
    return new BoundingBox(0, 0, SPLIT * columns, SPLIT * rows);
  }

  public double x(int place) {
    return SPLIT * (place % columns) + place / (rows * columns) % SPLIT + 0.5;
  }

  public double y(int place) {
    int row = SPLIT * (place / columns % rows) + place / (rows * columns * SPLIT);
    return row + 0.5;
  }

  int placeAt(int row, int column) {
    return ((row % SPLIT * SPLIT + column % SPLIT) * rows + row / SPLIT) * columns + column / SPLIT;
  }

  /** Returns the index of a distance among the outputs. */
  int distance(int side, int place) {
    return (classes + side) * places() + place;
  }

  /** Returns the box that these outputs or targets give a place. */
  BoundingBox boxOf(float[] values, int offset, int place) {
    return new BoundingBox(
        x(place) - values[offset + distance(0, place)],
        y(place) - values[offset + distance(1, place)],
        x(place) + values[offset + distance(2, place)],
        y(place) + values[offset + distance(3, place)]);
  }

  void activate(float[] logits, int offset) {
    int distances = offset + distance(0, 0);
    for (int i = offset; i < distances; i++) {
      logits[i] = (float) (1 / (1 + Math.exp(-logits[i] - LOGIT_OFFSET)));
    }
    for (int i = distances; i < offset + outputSize(); i++) {
      logits[i] = (float) Math.exp(Math.min(logits[i] + LOG_DISTANCE_OFFSET, MAX_LOG_DISTANCE));
    }
  }
}
