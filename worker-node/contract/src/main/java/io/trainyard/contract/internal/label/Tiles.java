package io.trainyard.contract.internal.label;

import io.trainyard.contract.detection.BoxLabel;

/**
 * How a detector's encoder sees a picture: scaled, and cut into equal tiles that have the picture's
 * proportions. Stored models depend on these numbers.
 *
 * @param count the tiles along each side; 1 for a picture in one piece
 * @param tileRows with {@code tileColumns}, the tokens of a tile
 */
public record Tiles(int count, int tileRows, int tileColumns) {
  /** As a resolution, it leaves the picture as it is stored. */
  public static final int AS_STORED = 0;

  public static final int MIN_SIDE = 4 * BoxLabel.PATCH;

  /** DINOv2 was trained on pictures of this side. */
  public static final int MAX_TILE_SIDE = 37 * BoxLabel.PATCH;

  /** A larger square picture would not fit into a chunk. */
  public static final int MAX_STORED_SIDE = 90 * BoxLabel.PATCH;

  /** The map of a larger square picture would not fit into a chunk. */
  public static final int MAX_RESOLUTION = 3 * MAX_TILE_SIDE;

  /**
   * Returns the tiles of an item.
   *
   * @param rows with {@code columns}, its pixels
   * @param resolution the longer side to which it is scaled, or {@link #AS_STORED}
   */
  public static Tiles of(int rows, int columns, int resolution) {
    int longer = Math.max(rows, columns);
    if (resolution == AS_STORED && longer <= BoxLabel.MAX_SIDE) {
      return new Tiles(1, rows / BoxLabel.PATCH, columns / BoxLabel.PATCH);
    }
    int side = resolution == AS_STORED ? longer : Math.max(MIN_SIDE, resolution);
    int count = (side + MAX_TILE_SIDE - 1) / MAX_TILE_SIDE;
    double tokensPerPixel = (double) side / longer / count / BoxLabel.PATCH;
    return new Tiles(
        count,
        (int) Math.max(1, Math.round(rows * tokensPerPixel)),
        (int) Math.max(1, Math.round(columns * tokensPerPixel)));
  }

  /** Returns the rows of tokens of the whole map. */
  public int rows() {
    return count * tileRows;
  }

  public int columns() {
    return count * tileColumns;
  }

  public int tokensOfTile() {
    return tileRows * tileColumns;
  }

  /** Returns how often the encoder runs: for each tile, and for an overview of them all. */
  public int passes() {
    return count == 1 ? 1 : count * count + 1;
  }
}
